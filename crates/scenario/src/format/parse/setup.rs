//! The lines that set a cluster up. They come before the first timed line.

use super::{LineKind, Reader};
use crate::format::reading::{add_text, duplicate_error, read_language};
use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::profile::Profile;
use crate::syntax::words::Words;
use crate::syntax::{setting, value};
use alloc::vec::Vec;
use sim::Sites;

impl Reader {
    /// Refuses a line that must come before the first timed line.
    pub(super) fn require_untimed(&self, words: &Words<'_>) -> Result<(), ParseError> {
        if self.progress.moment.is_none() {
            return Ok(());
        }
        let error = words.error(words.beginning().peek(), phrase!("wants-course"));
        Err(error.with_hint(phrase!("hint-settings-first")))
    }

    /// Applies a profile to all settings that no line gives, before or after it.
    pub(super) fn read_profile(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        self.require_untimed(&words)?;
        if core::mem::replace(&mut self.progress.profile_given, true) {
            return Err(duplicate_error(&words, "profile"));
        }

        let profile = Profile::read(&mut words)?;
        words.end()?;
        self.profile = Some((words.line(), profile));

        for (setting, value) in profile.values() {
            if !self.progress.given.contains(&setting) {
                setting.set(&mut self.scenario.script.settings, value);
            }
        }
        Ok(())
    }

    pub(super) fn read_setting(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        self.require_untimed(&words)?;
        let start = words.clone();
        let setting = setting::name(&mut words)?;
        if self.progress.given.contains(&setting) {
            return Err(duplicate_error(&start, setting.name));
        }
        self.progress.given.push(setting);
        if setting.name == "rules off" {
            self.puzzle.set_rules_line(words.line());
        }

        let value = setting::parse_value(&mut words, setting);
        self.progress.servers_unknown |= value.is_err() && setting.name == "servers";
        let value = value?;
        setting.set(&mut self.scenario.script.settings, value);
        Ok(())
    }

    /// Reads a line about sites. These give the number of servers, unless a line of its own does.
    pub(super) fn read_site_line(
        &mut self,
        head: LineKind,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        self.require_untimed(&words)?;
        self.sites.read(head == LineKind::Site, words)?;
        if let Some(count) = self.sites.server_count()
            && !self.is_given("servers")
        {
            self.scenario.script.settings.servers = count;
        }
        Ok(())
    }

    fn is_given(&self, setting: &str) -> bool {
        self.progress.given.iter().any(|given| given.name == setting)
    }

    pub(super) fn read_seed(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        if core::mem::replace(&mut self.progress.seed_given, true) {
            return Err(duplicate_error(&words, "seed"));
        }
        self.require_untimed(&words)?;

        words.take("=");
        self.scenario.script.seed = words.value(&phrase!("wants-seed"), value::number)?;
        words.end()
    }

    pub(super) fn read_title(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        self.require_untimed(&words)?;

        let start = words.clone();
        let language = read_language(&mut words);
        if self.scenario.title.get(language).is_some() {
            return Err(duplicate_error(&start, "title"));
        }
        add_text(&mut self.scenario.title, language, &words)
    }

    /// Sets the sites and their default latency. Returns the errors of lines that do not fit the others.
    pub(super) fn finish_sites(&mut self) -> Vec<ParseError> {
        let sites = match self.sites.finish(self.scenario.script.settings.all_servers()) {
            Ok(sites) if sites.is_empty() => return Vec::new(),
            Ok(sites) => sites,
            Err(error) => return Vec::from([error]),
        };

        self.scenario.script.settings.sites = sites;
        if !self.is_given("network latency") {
            self.scenario.script.settings.link.latency = Sites::LOCAL_LATENCY;
        }
        match self.compare_servers_error.take() {
            Some(error) => Vec::from([error.with_hint(phrase!("hint-sites-decide"))]),
            None => Vec::new(),
        }
    }
}
