package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.worker.answer.DeadLetter;
import java.util.BitSet;

/** The letters of one partition of a queue that replays have settled, in two bits for each offset. */
final class SettledLetters {

    private final long first;
    private final BitSet replayed = new BitSet();
    private final BitSet outdated = new BitSet();

    /** Creates the set for the letters from this offset on. */
    SettledLetters(long first) {
        this.first = first;
    }

    void add(long offset, boolean isOutdated) {
        if (offset >= first) {
            (isOutdated ? outdated : replayed).set(Math.toIntExact(offset - first));
        }
    }

    DeadLetter.State state(long offset, DeadLetter.State otherwise) {
        int index = (int) Math.min(offset - first, Integer.MAX_VALUE);
        if (replayed.get(index)) {
            return DeadLetter.State.REPLAYED;
        }
        return outdated.get(index) ? DeadLetter.State.OUTDATED : otherwise;
    }
}
