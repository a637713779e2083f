// A correct server: deletes the entry that fails the consistency check, and commits up to the leader's term.
const reply = success => ({ success })

server({
  appendEntries(m) {
    switch (Math.sign(m.term - this.currentTerm)) {
      case -1:
        return reply(false)
      default:
        this.role = "follower"
        restartElectionTimer()
    }
    if (m.prevLogIndex >= this.log.length)
      return reply(false)
    if (this.log[m.prevLogIndex].term != m.prevLogTerm) {
      this.log.length = m.prevLogIndex
      return reply(false)
    }
    let at = m.prevLogIndex
    while (m.entries.length) {
      const entry = m.entries.shift()
      if (this.log[++at]?.term == entry.term) continue
      this.log.length = at
      this.log[at] = entry
    }
    if (this.log.at(-1).term == m.term) at = this.log.length - 1
    if (Math.min(m.leaderCommit, at) > this.commitIndex) this.commitIndex = Math.min(m.leaderCommit, at)
    return reply(true)
  },
})
