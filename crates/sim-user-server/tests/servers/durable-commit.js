// A correct server: the commit index and the state machine are on disk.
class Machine {
  applied = 0
  values = new Map()
  advance(log, last) {
    if (last < this.applied) throw new Error("the disk is inconsistent")
    while (this.applied < last) this.values.set(...String(log[++this.applied].command).split(" = "))
  }
}

server({
  disk: { currentTerm: 0, votedFor: null, log: [{ term: 0 }], commitIndex: 0, machine: new Machine() },
  memory: { role: "follower" },

  everyMessage({ term }) {
    this.machine.advance(this.log, this.commitIndex)
    if (term > this.currentTerm) [this.currentTerm, this.votedFor, this.role] = [term, null, "follower"]
  },
})
