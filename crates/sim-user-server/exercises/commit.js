server({
  appendEntriesReply({ success }, asked, peer) {
    if (this.role !== "leader") return
    if (asked.term !== this.currentTerm) return
    this.notePeer(success, asked, peer)
    for (let n = this.commitIndex + 1; this.log[n]; n++) {
      const has = other => this.matchIndex[other] >= n
      const copies = 1 + this.others.filter(has).length
      if (copies > this.servers / 2) this.commitIndex = n
    }
  },

  notePeer(success, { prevLogIndex, entries }, peer) {
    const match = success ? prevLogIndex + entries.length : 0
    const known = Math.max(this.matchIndex[peer], match)
    this.matchIndex[peer] = known
    this.nextIndex[peer] = Math.max(known + 1, prevLogIndex)
  },

  heartbeat() {
    for (const peer of this.others) {
      const next = this.nextIndex[peer]
      send(peer, "appendEntries", {
        prevLogIndex: next - 1,
        prevLogTerm: this.log[next - 1].term,
        entries: this.log.slice(next, next + 1),
        leaderCommit: this.commitIndex,
      })
    }
  },
})
