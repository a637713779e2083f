//! The menus of messages and links.

use super::menu::{MenuBuilder, SLOWDOWN};
use crate::panel::clock::clock;
use crate::panel::menu::{Item, MenuView, Row, Section};
use crate::state::msg::{LabRequest, PlayerMsg};
use crate::text::fields::message_field_list;
use raft::NodeId;
use scenario::{print_value, rows, text};
use sim::{
    Duration, DurationRange, InFlight, LinkAction, LinkSelector, MessageAction, MessageKind,
    MessageSelector, Setting, SettingValue,
};

/// The delays that a message can be given, in milliseconds, with their keys.
const DELAYS: [(u64, &str); 3] = [(10, ""), (50, "P"), (200, "")];

/// The percentages of messages that a link can be made to lose or duplicate.
const FRACTIONS: [u32; 3] = [0, 20, 50];

impl MenuBuilder<'_> {
    /// All messages to a server at once.
    pub(super) fn all_messages_to(&self, id: NodeId) -> Vec<Row> {
        vec![self.choice("all-to-it", String::new(), self.all(MessageSelector::To(id)))]
    }

    /// Everything that can be done to several messages at once.
    fn all(&self, selector: MessageSelector) -> Vec<Item> {
        let item = |id: &str, action: MessageAction| {
            self.item(self.part(rows!("action"), id, 0), "", action)
        };
        vec![
            Item { is_harmful: true, ..item("drop", MessageAction::DropAll(selector)) },
            item("duplicate", MessageAction::DuplicateAll(selector)),
            item("deliver", MessageAction::DeliverAll(selector)),
            self.item(
                format!("+{}", Duration::ms(50)),
                "",
                MessageAction::DelayAll(selector, Duration::ms(50)),
            ),
        ]
    }

    pub(super) fn message(&self, flight: &InFlight) -> MenuView {
        let id = flight.id;
        let message = &flight.message;
        let kind = MessageKind::from(&message.body);
        let mut fields = message_field_list(message);
        fields.push(("sent", clock(flight.sent_at)));
        fields.push(("arrives", clock(flight.arrives_at)));
        let delay = |(ms, key): (u64, &'static str)| {
            let by = Duration::ms(ms);
            self.item(format!("+{by}"), key, MessageAction::Delay(id, by))
        };
        MenuView {
            title: message.body.name().to_owned(),
            state: format!("{} → {}", id.from, id.to),
            term: Some(message.term),
            fields,
            sections: vec![
                self.section(
                    "message",
                    vec![
                        self.destructive_row("x", MessageAction::Drop(id)),
                        self.row("D", MessageAction::Duplicate(id)),
                        self.choice("delay", String::new(), DELAYS.map(delay).into()),
                        self.row("G", MessageAction::Deliver(id)),
                    ],
                ),
                self.section(
                    "kind",
                    vec![self.choice(
                        "all-of-it",
                        String::new(),
                        self.all(MessageSelector::Kind(kind)),
                    )],
                ),
            ],
        }
    }

    pub(super) fn link(&self, one: NodeId, other: NodeId) -> MenuView {
        let both = LinkSelector::between(one, other);
        let link = |from: NodeId, to: NodeId, key| {
            let is_cut = self.player.timeline().world().is_cut(from, to);
            let links = LinkSelector::one(from, to);
            let open = Item {
                is_on: !is_cut,
                refusal: None,
                key: if is_cut { key } else { "" },
                ..self.item(self.part(rows!("menu"), "open", 0), "", LinkAction::Restore(links))
            };
            let cut = Item {
                is_on: is_cut,
                is_harmful: true,
                refusal: None,
                key: if is_cut { "" } else { key },
                ..self.item(self.part(rows!("menu"), "cut", 0), "", LinkAction::Cut(links))
            };
            Row { name: format!("{from} → {to}"), hint: String::new(), items: vec![open, cut] }
        };
        let all = vec![
            Item {
                is_harmful: true,
                ..self.item(self.part(rows!("menu"), "cut", 0), "B", LinkAction::Cut(both))
            },
            self.item(self.part(rows!("action"), "mend", 0), "h", LinkAction::Restore(both)),
        ];
        let more = Item {
            label: format!("{}…", self.part(rows!("panel"), "network", 0)),
            key: "",
            message: PlayerMsg::Lab(LabRequest::ShowLink(one, other)),
            refusal: None,
            is_harmful: false,
            is_on: false,
        };
        let hint = self.part(rows!("panel"), "network", 1);
        let more = Row { name: String::new(), hint, items: vec![more] };
        MenuView {
            title: format!("{one} – {other}"),
            state: self.part(rows!("menu"), "each-way", 0),
            term: None,
            fields: Vec::new(),
            sections: vec![
                self.section(
                    "link",
                    vec![
                        link(one, other, "("),
                        link(other, one, ")"),
                        self.choice("both-ways", String::new(), all),
                    ],
                ),
                self.section("dials", self.link_settings(one, other)),
                Section { name: text!(self.player.language, "more").to_owned(), rows: vec![more] },
            ],
        }
    }

    /// The values that a click can give to both directions of a link.
    fn link_settings(&self, one: NodeId, other: NodeId) -> Vec<Row> {
        let both = LinkSelector::between(one, other);
        let world = self.player.timeline().world();
        let default = world.settings().link.latency;
        let row = |name: &str, values: Vec<(String, SettingValue)>| {
            let link_setting = Setting::ALL.iter().find(|setting| setting.name == name)?;
            let settings =
                |from, to| sim::Settings { link: *world.link(from, to), ..*world.settings() };
            let there = link_setting.get(&settings(one, other));
            let back = link_setting.get(&settings(other, one));
            let item = |(label, value): (String, SettingValue)| Item {
                is_on: there == value && back == value,
                refusal: None,
                ..self.item(label, "", LinkAction::Configure(both, (link_setting, value)))
            };
            Some(Row {
                name: self.part(rows!("setting"), &link_setting.id(), 0),
                hint: String::new(),
                items: values.into_iter().map(item).collect(),
            })
        };
        let shares = FRACTIONS.map(|hundredth| {
            let value = SettingValue::Fraction(hundredth * 10_000);
            (print_value(value), value)
        });
        let slowdown = SLOWDOWN.map(|times| {
            let DurationRange { min: Duration(min), max: Duration(max) } = default;
            let range = DurationRange { min: Duration(min * times), max: Duration(max * times) };
            (print_value(SettingValue::Range(range)), SettingValue::Range(range))
        });
        let rows = [
            row("network latency", slowdown.into()),
            row("network loss", shares.clone().into()),
            row("network twice", shares.into()),
        ];
        rows.into_iter().flatten().collect()
    }
}
