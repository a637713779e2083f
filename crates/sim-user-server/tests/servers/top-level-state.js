// A correct server: the votes are a bit mask in a top-level variable.
let mask = 0n
const bit = name => 1n << BigInt(/^S(?<number>\d+)$/.exec(name).groups.number)

const raft = {
  electionTimeout() {
    raft.role = "candidate"
    raft.currentTerm++
    raft.votedFor = raft.id
    mask = bit(raft.id)
    restartElectionTimer()
    for (const peer of raft.others) send(peer, "requestVote", raft.lastEntry())
  },

  requestVoteReply(reply, request, from) {
    if (raft.role !== "candidate" || request.term !== raft.currentTerm) return
    if (reply.voteGranted) mask |= bit(from)
    if (2 * mask.toString(2).replace(/0/g, "").length > raft.servers) raft.lead()
  },
}
module.exports = raft
