server({
  requestVote({ term, lastLogIndex, lastLogTerm }, candidate) {
    if (term < this.currentTerm) return { voteGranted: false }

    return { voteGranted: true }
  },

  disk: { currentTerm: 0, log: [{ term: 0 }] },
  memory: { votedFor: null, role: "follower", commitIndex: 0 },
})
