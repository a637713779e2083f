// A correct server: refuses votes while it has a leader, and concedes an election that a majority refused.
server({
  memory: { role: "follower", commitIndex: 0, leader: null, votes: {} },

  everyMessage(message, from) {
    if ("lastLogIndex" in message && this.leader) return
    if (message.term > this.currentTerm) Object.assign(this, { currentTerm: message.term, votedFor: null, role: "follower" })
    if ("entries" in message && message.term === this.currentTerm) this.leader = from
  },

  electionTimeout() {
    Object.assign(this, { currentTerm: this.currentTerm + 1, votedFor: this.id, role: "candidate", leader: null, votes: { [this.id]: true } })
    restartElectionTimer()
    for (const peer of this.others.sort().reverse()) send(peer, "requestVote", this.lastEntry())
  },

  requestVote({ term, lastLogIndex, lastLogTerm }, from) {
    const order = lastLogTerm - this.log.at(-1).term || lastLogIndex - (this.log.length - 1)
    const voteGranted = !this.leader && term === this.currentTerm && order >= 0 && (this.votedFor ??= from) === from
    if (voteGranted) restartElectionTimer()
    return { voteGranted }
  },

  requestVoteReply({ voteGranted }, asked, from) {
    if (this.role !== "candidate" || asked.term !== this.currentTerm) return
    this.votes[from] ||= voteGranted
    const { true: yes = [], false: no = [] } = Object.groupBy(Object.values(this.votes), String)
    if (yes.length > this.servers / 2) this.lead()
    else if (no.length > this.servers / 2) this.role = "follower"
  },
})
