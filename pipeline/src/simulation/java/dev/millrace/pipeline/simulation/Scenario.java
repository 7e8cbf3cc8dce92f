package dev.millrace.pipeline.simulation;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of trouble in a run. The seeds take them in turn, so a test can tell a seed's scenario without running it. Most scenarios aim at a
 * situation that random faults hardly ever produce.
 */
enum Scenario {
    /** Faults and operations at random. */
    FAULTS(13),
    /** The same faults, while the first load is slow and a table of the source changes during it. */
    CHANGED_FIRST_LOAD(4),
    /** The sink's worker freezes just before a write, and wakes when a second worker has gone on. */
    WAKING_SINK(1),
    /** The worker is killed again and again after a job's commit, which may be within a step. */
    KILLED_JOB(2),

    // These come without other faults, which would hide whether the verdicts notice them.
    LONG_DELAY(2),
    SECOND_DEPLOYMENT(1),
    LOST_RECORDS(1),
    EDITED_TARGET(1);

    private static final List<Scenario> TURNS = Stream.of(values())
            .flatMap(scenario -> Collections.nCopies(scenario.turns, scenario).stream())
            .toList();

    private final int turns;

    Scenario(int turns) {
        this.turns = turns;
    }

    static Scenario of(long seed) {
        return TURNS.get(Math.floorMod(seed, TURNS.size()));
    }
}
