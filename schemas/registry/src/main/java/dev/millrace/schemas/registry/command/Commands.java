package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.state.RegistryState;

/** The commands and queries on one state. Calls must not overlap with each other or with applying. */
public record Commands(Registration registration, Deletion deletion, ConfigsAndModes settings, Queries queries) {

    public static Commands on(RegistryState state) {
        var parser = new Parser(state.versions());
        return new Commands(
                new Registration(state, parser),
                new Deletion(state),
                new ConfigsAndModes(state),
                new Queries(state, parser));
    }
}
