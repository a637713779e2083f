// A correct server: every change makes a new, frozen copy of the log.
server(Object.freeze({
  command(command) {
    this.log = Object.freeze([...structuredClone(this.log), { term: this.currentTerm, command }])
    this.heartbeat()
  },

  appendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    if (term < this.currentTerm) return { success: false }
    this.role = "follower"
    restartElectionTimer()
    if (this.log[prevLogIndex]?.term !== prevLogTerm) return { success: false }
    const hasAll = entries.every((entry, i) => this.log[prevLogIndex + 1 + i]?.term === entry.term)
    this.log = JSON.parse(JSON.stringify(hasAll ? this.log : this.log.slice(0, prevLogIndex + 1).concat(entries)))
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length))
    return { success: true }
  },
}))
