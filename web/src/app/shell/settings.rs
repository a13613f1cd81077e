//! The header's last menu: help, theme and language.

use gloo::events::EventListener;
use yew::prelude::*;

use super::help::Help;
use super::palette;
use crate::app::commands::{Command, use_commands};
use crate::app::messages::{Key, Locale, keys, say, t};
use crate::app::preferences::{Preferences, Theme};
use crate::app::route::Navigation;
use crate::tools::TOUR;
use crate::widgets::menu::{Menu, MenuGroup, MenuItem};

#[derive(PartialEq, Properties)]
pub struct SettingsMenuProps {
    pub preferences: Preferences,
    pub on_change: Callback<Preferences>,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn SettingsMenu(props: &SettingsMenuProps) -> Html {
    let (preferences, on_change) = (props.preferences, &props.on_change);
    let shows_help = use_state_eq(|| false);
    let show_help = use_callback(shows_help.setter(), |show, shows_help| shows_help.set(show));
    use_memo(preferences, |_| follow_system_theme(preferences, on_change.clone()));
    use_commands(keys::SHELL_SECTION_PAGE, {
        let (on_change, on_help) = (on_change.clone(), show_help.reform(|()| true));
        move || commands(preferences, &on_change, on_help.clone())
    });
    html! {
        <>
            <Menu label={t(keys::SHELL_MORE)} icon="more" class="ghost">
                <MenuItem label={t(keys::SHELL_TOUR)} on_select={props.on_navigate.reform(|()| Navigation::Present(Some(TOUR)))} />
                <MenuItem label={t(keys::SHELL_PALETTE)} on_select={|()| palette::open()} />
                <MenuItem label={t(keys::SHELL_HELP)} on_select={show_help.reform(|()| true)} />
                <hr />
                <MenuGroup label={t(keys::SHELL_THEME)}>
                    for (chosen_theme, label) in THEMES {
                        <MenuItem label={t(label)} radio=true checked={preferences.chosen_theme == chosen_theme}
                            on_select={on_change.reform(move |()| Preferences { chosen_theme, ..preferences })} />
                    }
                </MenuGroup>
                <hr />
                <MenuGroup label={t(keys::SHELL_LANGUAGE)}>
                    for (locale, label) in [(Locale::English, "English"), (Locale::Chinese, "中文")] {
                        <MenuItem {label} radio=true checked={preferences.locale == locale}
                            on_select={on_change.reform(move |()| Preferences { locale, ..preferences })} />
                    }
                </MenuGroup>
            </Menu>
            if *shows_help {
                <Help single_keys={preferences.single_keys} on_close={show_help.reform(|()| false)}
                    on_single_keys={on_change.reform(move |single_keys| Preferences { single_keys, ..preferences })} />
            }
        </>
    }
}

fn follow_system_theme(
    preferences: Preferences,
    on_change: Callback<Preferences>,
) -> Option<EventListener> {
    let query = gloo::utils::window().match_media(Theme::DARK_QUERY).ok()??;
    Some(EventListener::new(&query, "change", move |_| {
        on_change.emit(Preferences { system_theme: Theme::of_system(), ..preferences });
    }))
}

fn commands(
    preferences: Preferences,
    on_change: &Callback<Preferences>,
    on_help: Callback<()>,
) -> Vec<Command> {
    let set = |label, next: Preferences| Command::new(label, on_change.reform(move |()| next));
    let other_theme = if preferences.theme() == Theme::Dark { Theme::Light } else { Theme::Dark };
    // Switching back to the system's theme follows the system again.
    let chosen_theme = Some(other_theme).filter(|theme| *theme != preferences.system_theme);
    let locale =
        if preferences.locale == Locale::English { Locale::Chinese } else { Locale::English };
    let mut commands = vec![
        Command::new(t(keys::SHELL_PALETTE), Callback::from(|()| palette::open()))
            .keys(palette::KEYS)
            .in_fields(),
        Command::new(t(keys::SHELL_HELP), on_help).keys(&["?"]),
        set(t(keys::SHELL_SWITCH_THEME), Preferences { chosen_theme, ..preferences }).keys(&["T"]),
        set(t(keys::SHELL_SWITCH_LANGUAGE), Preferences { locale, ..preferences }).keys(&["L"]),
    ];
    commands.extend(THEMES.map(|(chosen_theme, name)| {
        set(
            say(keys::SHELL_SET_THEME).arg("theme", t(name)).text(),
            Preferences { chosen_theme, ..preferences },
        )
    }));
    commands
}

const THEMES: [(Option<Theme>, Key); 3] = [
    (None, keys::SHELL_THEME_SYSTEM),
    (Some(Theme::Light), keys::SHELL_THEME_LIGHT),
    (Some(Theme::Dark), keys::SHELL_THEME_DARK),
];
