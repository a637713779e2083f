// A Raft server with the names of Figure 2. `raft-lab check FILE.raft --server THIS_FILE` plays a scenario
// with it, and `raft-lab find --server THIS_FILE` searches for the shortest run that breaks it.
server({
  // What is in `disk` survives a crash. log[0] stands before the first entry.
  disk: { currentTerm: 0, votedFor: null, log: [{ term: 0 }] },
  memory: { role: "follower", commitIndex: 0 },

  // Every message comes here first, and then to its own function.
  everyMessage({ term }) {
    if (term <= this.currentTerm) return
    this.currentTerm = term
    this.votedFor = null
    this.role = "follower"
  },

  // ---- Elections
  electionTimeout() {
    this.role = "candidate"
    this.currentTerm += 1
    this.votedFor = this.id
    this.votes = [this.id]
    restartElectionTimer()
    for (const peer of this.others) send(peer, "requestVote", this.lastEntry())
  },

  requestVote({ term, lastLogIndex, lastLogTerm }, candidate) {
    const mine = this.lastEntry()
    const upToDate = lastLogTerm > mine.lastLogTerm ||
      (lastLogTerm === mine.lastLogTerm && lastLogIndex >= mine.lastLogIndex)
    const free = this.votedFor === null || this.votedFor === candidate
    if (term < this.currentTerm || !free || !upToDate) return { voteGranted: false }
    this.votedFor = candidate
    restartElectionTimer()
    return { voteGranted: true }
  },

  requestVoteReply({ voteGranted }, asked, voter) {
    if (this.role !== "candidate" || asked.term !== this.currentTerm || !voteGranted) return
    if (!this.votes.includes(voter)) this.votes.push(voter)
    if (this.votes.length > this.servers / 2) this.lead()
  },

  // ---- The log
  lead() {
    this.role = "leader"
    this.nextIndex = each(this.others, this.log.length)
    this.matchIndex = each(this.others, 0)
    this.command() // an empty entry of its own term, so that older ones commit (§8)
  },

  command(command) {
    this.log.push({ term: this.currentTerm, command })
    this.heartbeat()
  },

  heartbeat() {
    for (const peer of this.others) {
      const prevLogIndex = this.nextIndex[peer] - 1
      send(peer, "appendEntries", {
        prevLogIndex,
        prevLogTerm: this.log[prevLogIndex].term,
        entries: this.log.slice(prevLogIndex + 1),
        leaderCommit: this.commitIndex,
      })
    }
  },

  appendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    if (term < this.currentTerm) return { success: false }
    this.role = "follower"
    restartElectionTimer()
    if (this.log[prevLogIndex]?.term !== prevLogTerm) return { success: false }
    entries.forEach((entry, i) => {
      const index = prevLogIndex + 1 + i
      if (this.log[index]?.term !== entry.term) this.log.splice(index, Infinity, entry)
    })
    const known = Math.min(leaderCommit, prevLogIndex + entries.length)
    this.commitIndex = Math.max(this.commitIndex, known)
    return { success: true }
  },

  // ---- Commitment
  appendEntriesReply({ success }, asked, peer) {
    if (this.role !== "leader" || asked.term !== this.currentTerm) return
    const match = asked.prevLogIndex + asked.entries.length
    if (success) this.matchIndex[peer] = Math.max(this.matchIndex[peer], match)
    this.nextIndex[peer] = success ? this.matchIndex[peer] + 1 : Math.max(1, asked.prevLogIndex)
    for (let n = this.log.length - 1; n > this.commitIndex; n--) {
      const copies = 1 + this.others.filter(other => this.matchIndex[other] >= n).length
      if (copies > this.servers / 2 && this.log[n].term === this.currentTerm) this.commitIndex = n
    }
  },

  lastEntry() {
    return { lastLogIndex: this.log.length - 1, lastLogTerm: this.log.at(-1).term }
  },
})
