//! One line of each product that states a symptom. The lines are invented, in the products' words.

use crate::command::lab;

/// A line, and the sentence about it.
const LINES: &[(&str, &str)] = &[
    (
        "rafthttp: request sent was ignored (cluster ID mismatch: remote[91bc3c398fb3c146]=5b3f, local=cc55)",
        "and 91bc3c398fb3c146 have different cluster IDs",
    ),
    ("[WRN] 10.1.0.2:6222 - rid:7 - Readloop processing time: 21.5s", "stalled"),
    (
        "groups.go:800] While sending membership update: rpc error: dial tcp 10.1.0.2:5080: connect: connection refused",
        "could not reach 10.1.0.2:5080",
    ),
    (
        "b2 [term: 8] ignored a MsgHeartbeat message with lower term from a1 [term: 7]",
        "a1 still acted as the leader of an older term, and b2 ignored it.",
    ),
    (
        "REPL [replexec-1] VoteRequester(term 7) received an invalid response from db2:27017: ShutdownInProgress",
        "db2:27017 answered",
    ),
    (
        "Node <g/10.1.0.1:8081> PreVote to n2:8081 error: Status[ENOENT<1012>: Peer id not found: n2:8081, group: g].",
        "n2:8081 answered 10.1.0.1:8081 with an error.",
    ),
    (
        "RaftServer{raft-partition-partition-2}{role=FOLLOWER} - No heartbeat from a known leader since 9100ms",
        "had no leader",
    ),
    ("RaftInstance: appending entries from peer 2 took long time (4100 ms)", "slow disk"),
    (
        "raft: tocommit(90) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?",
        "log or snapshot is damaged",
    ),
    (
        "etcdserver: applying raft message exceeded backend quota: mvcc: database space exceeded",
        "ran out of storage space",
    ),
    (
        "rafthttp: the clock difference against peer 91bc3c398fb3c146 is too high [4.1s > 1s]",
        "and 91bc3c398fb3c146 differ too much",
    ),
    (
        "[ERR] raft: Failed to send snapshot to {Voter n2 10.1.0.2:8300}: i/o timeout",
        "send its snapshot to 10.1.0.2:8300",
    ),
    (
        "[orderer.consensus.etcdraft] Failed to send StepRequest to 3, because: aborted",
        "could not reach node 3",
    ),
    (
        "node.go:420] Unable to send message to peer: 0x2. Error: Unhealthy connection",
        "could not reach node 2",
    ),
    ("[n2,hb] slow heartbeat took 3.1s", "slow disk or a late heartbeat"),
    (
        "<Warning> KeeperTCPHandler: Ignoring user request, because the server is not active yet",
        "had no leader",
    ),
    (
        "raft - [group_id:7, {kafka/a/0}] vote_stm.cc:74 - vote reply from {id: {2}, revision: {4}} - {term:{9}, vote_granted: 0, log_ok:1}",
        "was refused a vote by node 2",
    ),
    (
        "raft - [group_id:7, {kafka/a/0}] vote_stm.cc:74 - vote reply from {id: 2, revision: 4} - {term: 9, vote_granted: false, log_ok: false}",
        "node 2 refused to vote for",
    ),
    ("raft - [group_id:7, {kafka/a/0}] vote_stm.cc:224 - Vote failed", "did not get enough votes"),
    (
        "RaftServer{raft-partition-partition-2} - Suspected network partition after 6 failures from 1 over a period of time 5100 > 5000, stepping down",
        "lost its quorum",
    ),
    (
        "RaftServer{raft-partition-partition-2} - AppendRequest{term=4, leader=0, entries=0} to 1 failed: java.net.ConnectException",
        "node 0 could not reach node 1",
    ),
    (
        "Node <g/10.1.0.1:8081> channel init failed, address=10.1.0.2:8081.",
        "10.1.0.1:8081 could not reach 10.1.0.2:8081.",
    ),
    (
        "Node <g/10.1.0.1:8081> steps down when alive nodes don't satisfy quorum, term=3, deadNodes=10.1.0.2:8081",
        "10.1.0.1:8081 lost its quorum",
    ),
    (
        "Node <g/10.1.0.1:8081> ignore PreVoteRequest from 10.1.0.3:8081, term=4, currTerm=3, because the leader 10.1.0.2:8081's lease is still valid.",
        "because its leader was 10.1.0.2:8081",
    ),
    (
        "node g:10.1.0.1:8107:0 term 3 steps down when alive nodes don't satisfy quorum dead_nodes: 10.1.0.2:8107:0",
        "10.1.0.1:8107:0 lost its quorum",
    ),
    (
        "om1@group-AB12-LeaderElection4: PRE_VOTE REJECTED received 0 response(s) and 2 exception(s):",
        "Too few servers answered the vote requests of om1",
    ),
    (
        "om1@group-AB12->om2-GrpcLogAppender: HEARTBEAT appendEntries Timeout, request=cid=7",
        "om1 could not reach om2. Last error: timeout",
    ),
    (
        "T 7a1 P 5b2 [term 4 FOLLOWER]: Fail of leader 6c3 detected. Triggering leader pre-election",
        "5b2 lost its leader 6c3",
    ),
    (
        "T 7a1 P 5b2 [term 4 FOLLOWER]: Leader election vote request: Denying vote to candidate 6c3 for term 5 because replica has last-logged OpId of 4.9",
        "6c3, whose log is behind",
    ),
    (
        "[WRN] JetStream cluster stream 'A > orders' has NO quorum, stalled",
        "reported that it has no quorum",
    ),
    (
        "[o.e.c.c.ClusterFormationFailureHelper] master not discovered or elected yet, an election requires 2 nodes, have discovered [] which is not a quorum",
        "reported that it has no quorum",
    ),
    (
        "REPL [replexec-1] VoteRequester(term 7 dry run) received a no vote from db2:27017 with reason \"candidate's data is staler than mine\"",
        "db2:27017 refused to vote for",
    ),
    (
        "main/110/applier/admin@10.1.0.2:3301 I> can't connect to master",
        "could not reach 10.1.0.2:3301",
    ),
    (
        "main/110/applier/admin@db2:3301 I> RAFT: vote request is skipped - the vclock is not acceptable",
        "db2:3301, whose log is behind",
    ),
    ("main I> RAFT: the node 2 has resigned from the leader role", "lost its leader node 2"),
    ("INFO [o.n.c.c.c.RaftMachine] Election timeout triggered", "had no leader"),
    (
        "WARN [o.n.c.m.SenderService] Failed to connect to: core2:7000. Retrying in 100 ms",
        "could not reach core2:7000",
    ),
    (
        "INFO [o.n.c.c.c.RaftMachine] Moving to FOLLOWER state after not receiving heartbeat responses in this period",
        "lost its quorum",
    ),
    (
        "INFO [o.n.c.c.c.RaftMachine] Leader changed from MemberId{1a2b} to MemberId{3c4d}",
        "3c4d is the last known leader",
    ),
    (
        "WARN openraft::replication: error replication to target=3 error=Unreachable node: connection refused",
        "could not reach node 3",
    ),
    (
        "ERROR openraft::core::raft_core: while requesting vote error=Unreachable node: connection refused target=3",
        "could not reach node 3",
    ),
    (
        "INFO openraft::engine::engine_impl: reject vote-request: by last_log_id: x",
        "whose log is behind",
    ),
    (
        "WARN [pool-1] node2<carts> Current leader node1's heartbeats are timed-out.",
        "node2 lost its leader node1",
    ),
    (
        "INFO [pool-1] node2<carts> Rejecting PreVoteRequest{groupId=carts, sender=node3, nextTerm=5} since our last log index: 12 is greater.",
        "node2 refused to vote for node3, whose log is behind",
    ),
    (
        "WARN [pool-1] node1<carts> Demoting to FOLLOWER since not received append entries responses from majority recently.",
        "node1 lost its quorum",
    ),
    (
        "WARNING: [10.1.0.2]:5701 [HZ] [4.0] Leader election for term: 2 has timed out!",
        "An election of 10.1.0.2 timed out",
    ),
    (
        "INFO: [10.1.0.2]:5701 [HZ] [4.0] Rejecting PreVoteRequest{candidate=RaftEndpoint{uuid='86af'}, nextTerm=2} since our last log index: 17 is greater",
        "10.1.0.2 refused to vote for 86af, whose log is behind",
    ),
    (
        "# <raft> {conn:3} Failed to resolve 'redis-2': Name or service not known",
        "could not reach redis-2",
    ),
    (
        "in callRPC() WARNING[2:Peer(1)]: RPC to server failed: Connection refused",
        "node 2 could not reach node 1",
    ),
    (
        "in startNewElection() NOTICE[2:timer]: Running for election in term 6 (haven't heard from leader 1 lately)",
        "node 2 lost its leader node 1",
    ),
    (
        "master_server.go:165] leader change event:  => master1:9333",
        "master1:9333 is the last known leader",
    ),
    (
        "W | transport: localhost:63002 became unreachable, affected 1 nodes",
        "could not reach localhost:63002",
    ),
    (
        "W | raft: [f:1,l:9] [00007:00002] t6 rejected vote n00003 index7 term6,logterm4,granttrue,utdfalse",
        "whose log is behind",
    ),
    (
        "raft_group_registry - marking Raft server 06fcbd42-b643 as dead for raft groups",
        "could not reach 06fcbd42-b643",
    ),
    (
        "[Port: 9780, Space: 1, Part: 1] Sending out an election request (term = 9), isPreVote = 1",
        "No leader since",
    ),
    (
        "[o.o.c.c.ClusterFormationFailureHelper] [os-3] cluster-manager not discovered or elected yet, have discovered [] which is not a quorum",
        "os-3 reported that it has no quorum",
    ),
    (
        "[o.o.c.s.MasterService] [os-1] elected-as-cluster-manager ([2] nodes joined), term: 4, version: 9",
        "os-1 is the last known leader, in term 4",
    ),
    (
        "[o.e.c.c.Coordinator] [es-1] master node [{es-2}{5uJv}{10.1.0.2:9300}] failed, restarting discovery",
        "es-1 lost its leader es-2",
    ),
    (
        "[o.e.c.s.ClusterApplierService] [es-1] master node changed {previous [], current [{es-2}{5uJv}]}, term: 4, version: 9",
        "es-2 is the last known leader, in term 4",
    ),
    (
        "kv/kvserver/raft_transport.go:620 [T1,n1] 80 creating batch client for node 2 failed: unable to dial n2",
        "could not reach node 2",
    ),
    (
        "[ERROR] [raft_client.rs:821] [\"wait connect timeout\"] [addr=tikv-4:20160] [store_id=4]",
        "could not reach tikv-4:20160",
    ),
    (
        "[INFO] [raft.rs:1177] [\"broadcasting vote request\"] [to=\"[42, 43]\"] [term=11] [raft_id=41] [region_id=40]",
        "node 41 asked node 42, node 43 for a vote",
    ),
    ("om1@group-AB12: start transferring leadership to om2", "om1 started to transfer"),
    (
        "{\"c\":\"REPL\",\"msg\":\"Handing off election\",\"attr\":{\"target\":\"db2:27017\"}}",
        "started to transfer",
    ),
    (
        "T 7a1 P 5b2 [term 4 FOLLOWER]: Starting election with config: opid_index: -1",
        "No leader since",
    ),
    (
        "[RaftManager id=0] Completed transition to Unattached(epoch=8, voters=[0, 1, 2]) from Unattached(epoch=7, voters=[0, 1, 2])",
        "node 0 reported that it had no leader",
    ),
    (
        "[WARN] raft: Rejecting vote from 10.1.0.2:8300 since our last index is greater (62, 60)",
        "10.1.0.2:8300, whose log is behind",
    ),
    ("[WARN] core: leadership lost, stopping active operation", "lost its leadership"),
    (
        "ERROR NACOS-RAFT vote failed: 500, url: http://nacos-2:8848/nacos/v1/ns/raft/vote",
        "nacos-2:8848 answered",
    ),
    ("INFO leader timeout, start voting,leader: null, term: 7", "No leader since"),
    (
        "W | raft: [f:1,l:9] [00007:00002] t6 received RequestVoteResp rejection from n00003",
        "was refused a vote by",
    ),
    (
        "RaftServer{raft-partition-partition-2}{role=LEADER} - Received greater term from 1",
        "higher term from node 1",
    ),
    (
        "too many pre-vote rejections, probably this node is not receiving heartbeat from leader",
        "A majority refused",
    ),
    (
        "masterclient.go:225 .master masterClient failed to receive from 10.1.0.2:9333: rpc error: EOF",
        "could not reach 10.1.0.2:9333",
    ),
    (
        "leader[2]: recv req vote: (term=3, candidateID=1, lastLogIndex=8) (err=out of date log)",
        "node 2 refused to vote for node 1, whose log is behind",
    ),
    (
        "INFO [c.n.c.c.c.RaftMachine] [neo4j/3f2a] First leader elected: RaftMemberId{3c4d}",
        "3c4d is the last known leader",
    ),
];

#[test]
fn one_line_with_a_symptom_is_reported() {
    let is_wrong = |(line, sentence): &&(&str, &str)| {
        let (code, out, _) = lab(&["show", "-"], &format!("2026-06-01 08:00:01 {line}\n"));
        code != 0 || !out.lines().any(|it| it.contains(sentence) && !it.starts_with("      "))
    };
    assert_eq!(Vec::from_iter(LINES.iter().filter(is_wrong)), Vec::<&(&str, &str)>::new());
}
