// A correct server: made by a factory, with entries of a class and a checksum that must survive a crash.
class Entry {
  constructor(term, command, before) {
    Object.assign(this, { term, command, sum: Math.imul(before.sum, 31) ^ term })
  }
}

export default function create() {
  let beats = 0
  return {
    BATCH: 2,
    disk: { currentTerm: 0, votedFor: null, log: [{ term: 0, sum: 1 }] },

    command(command) {
      if (!this.log.every(it => Number.isInteger(it.sum))) throw new RangeError("an entry lost its checksum")
      this.log.push(new Entry(this.currentTerm, command, this.log.at(-1)))
      this.heartbeat()
    },

    heartbeat() {
      console.debug("beat %d", ++beats, `${this.others.map(it => `${it}:${this.nextIndex[it]}`)}`)
      for (const [peer, next] of Object.entries(this.nextIndex)) {
        const [{ term }, ...entries] = this.log.slice(next - 1, next + this.BATCH)
        send(peer, "appendEntries", { prevLogIndex: next - 1, prevLogTerm: term, entries, leaderCommit: this.commitIndex })
      }
    },
  }
}
