mod candidate;
mod check_quorum;
mod paxos;
mod pre_vote;
mod transfer;
