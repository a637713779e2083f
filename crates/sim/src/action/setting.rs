//! Changes of settings while the cluster runs.

use super::verb::{Operand, OperandKind, OperandValue, Prior, Verb, verbs};
use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::settings::setting::{Mutability, Setting, SettingValue};
use alloc::vec::Vec;
use raft::simulation::use_variants;
use raft::{Config, Input, StableHash, Variants};

verbs! {
    /// Changes of settings while the cluster runs.
    SettingAction {
        /// Changes a setting from now on.
        Set(setting: (&'static Setting, SettingValue) as OperandKind::Setting) = 10 "set", Prior::LATER;
    }
}

impl SettingAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        let Self::Set((setting, value)) = self;
        if setting.mutability == Mutability::NewRun {
            return Err(Refusal::OnlyForANewRun(setting));
        }
        setting.check(*value).map_err(Refusal::OutOfBounds)?;
        let is_same = setting.get(&cluster.settings) == *value;
        if is_same { Err(Refusal::SameSetting(setting)) } else { Ok(()) }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let Self::Set((setting, value)) = self;
        let before = cluster.settings.config();
        let was_manual = cluster.settings.manual;
        setting.set(&mut cluster.settings, *value);
        if cluster.settings.manual != was_manual {
            cluster.on_manual_changed();
        }
        let after = cluster.settings.config();
        for server in &mut cluster.servers {
            use_variants(&mut server.node, &after);
        }

        // A step for the no-op or for a variant other than the back-off could change the digests of stored runs.
        let variants = Variants { back_off: after.variants.back_off, ..before.variants };
        let changed = Config { leader_noop: before.leader_noop, variants, ..after } != before;
        cluster.links.read(&cluster.settings);
        // A server that is down reads its settings when it starts.
        if changed {
            for server in cluster.all_servers().iter() {
                cluster.step_server(server, Input::SetConfig(cluster.config(server)), consequences);
            }
            consequences.server = None;
        }
        Ok(())
    }
}

/// The action that changes the setting of this name.
#[must_use]
pub fn set<A: From<SettingAction>>(name: &str, value: SettingValue) -> Option<A> {
    Some(SettingAction::Set((Setting::ALL.iter().find(|it| it.name == name)?, value)).into())
}

impl StableHash for SettingAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        let Self::Set((setting, value)) = self;
        (10_u8, setting.number).words(sink);
        value.words(sink);
    }
}
