mod commit;
mod follower;
mod leader;
mod sender;
