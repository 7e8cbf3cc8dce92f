package dev.millrace.streams.state;

import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.TableOwner;

/** The owner of a table that holds all of its store's state. */
public record PlainTableOwner(String name, String layout) implements TableOwner {

    public static ByteTable open(StoreSetup setup, String layout) {
        return setup.tables()
                .open(
                        setup.spec().logged() ? setup.topic() : null,
                        new PlainTableOwner(setup.spec().name(), layout));
    }
}
