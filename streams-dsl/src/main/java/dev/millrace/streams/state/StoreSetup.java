package dev.millrace.streams.state;

import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.table.Tables;

/**
 * The surroundings of a new store in a task.
 *
 * @param topic the changelog's name, which the serdes receive
 * @param changelog {@link ChangelogWriter#NONE} for a store without one
 */
public record StoreSetup(
        StoreSpec spec, SerdeUse.Pair serdes, String topic, ChangelogWriter changelog, Tables tables) {}
