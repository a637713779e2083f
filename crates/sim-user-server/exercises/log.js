server({
  appendEntries({ term, prevLogIndex, prevLogTerm, entries,
      leaderCommit }) {
    if (term < this.currentTerm) return { success: false }
    this.role = "follower"
    restartElectionTimer()
    if (!this.log[prevLogIndex]) return { success: false }
    this.log.splice(prevLogIndex + 1, Infinity, ...entries)
    const last = prevLogIndex + entries.length
    const known = Math.min(leaderCommit, last)
    this.commitIndex = Math.max(this.commitIndex, known)
    return { success: true }
  },
})
