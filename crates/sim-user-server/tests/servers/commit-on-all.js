// A correct server: also commits an old entry that every server has (§5.4.2), and announces each commit.
function* downFrom(n, end) {
  while (n > end) yield n--
}

server({
  lead() {
    this.role = "leader"
    this.nextIndex = each(this.others, this.log.length)
    this.matchIndex = {}
    this.heartbeat()
  },

  appendEntriesReply({ success }, asked, peer) {
    if (this.role !== "leader" || asked.term !== this.currentTerm) return
    if (success) this.matchIndex[peer] = Math.max(this.matchIndex[peer] ?? 0, asked.prevLogIndex + asked.entries.length)
    this.nextIndex[peer] = success ? this.matchIndex[peer] + 1 : asked.prevLogIndex || 1
    const matches = Uint32Array.from(this.others, it => this.matchIndex[it] ?? 0)
    for (const n of downFrom(this.log.length - 1, this.commitIndex)) {
      const copies = matches.reduce((sum, it) => sum + (it >= n), 1)
      if (copies === this.servers || (2 * copies > this.servers && this.log[n].term === this.currentTerm)) {
        this.commitIndex = n
        return this.heartbeat()
      }
    }
  },
})
