// A correct server: every newer term restarts the election timer.
server({
  everyMessage({ term }) {
    if (term > this.disk.currentTerm) {
      this.disk.currentTerm = term
      this.disk.votedFor = null
      this.memory.role = "follower"
      restartElectionTimer()
    }
  },
})
