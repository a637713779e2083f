// A correct server: an exported class with private fields, inheritance, getters and arrow functions.
class Base {
  static disk = { currentTerm: 0, votedFor: null, log: [{ term: 0 }] }
  get last() { return this.log.length - 1 }
  get quorum() { return (this.servers >> 1) + 1 }
}

export default class Node extends Base {
  #voters = new Set()
  #peers = new Map()

  electionTimeout = () => {
    Object.assign(this, { role: "candidate", votedFor: this.id, currentTerm: this.currentTerm + 1 })
    this.#voters = new Set([this.id])
    restartElectionTimer()
    this.others.forEach(peer => send(peer, "requestVote", { lastLogIndex: this.last, lastLogTerm: this.log[this.last].term }))
  }

  requestVoteReply({ term, voteGranted }, _, from) {
    if (this.role !== "candidate" || term !== this.currentTerm || !voteGranted) return
    if (this.#voters.add(from).size < this.quorum) return
    this.role = "leader"
    this.#peers = new Map(this.others.map(peer => [peer, { next: this.last + 1, match: 0 }]))
    this.command(null)
  }

  heartbeat() {
    for (const [peer, { next }] of this.#peers) {
      send(peer, "appendEntries", { prevLogIndex: next - 1, prevLogTerm: this.log[next - 1].term, entries: this.log.slice(next), leaderCommit: this.commitIndex })
    }
  }

  appendEntriesReply({ success }, { term, prevLogIndex, entries }, from) {
    if (this.role !== "leader" || term !== this.currentTerm) return
    const peer = this.#peers.get(from)
    if (success) peer.match = Math.max(peer.match, prevLogIndex + entries.length)
    peer.next = Math.max(peer.match + 1, success ? 0 : prevLogIndex >> 1)
    const n = [this.last, ...this.#peers.values().map(it => it.match)].toSorted((a, b) => b - a)[this.quorum - 1]
    if (this.log[n].term === term) this.commitIndex = Math.max(this.commitIndex, n)
  }
}
