package dev.millrace.streams.operator.rank;

import java.util.List;

/** The three parts of a group's rows. */
enum Tier {
    /** The best N rows of closed windows. Any other such row can never get a rank, and is deleted. */
    FINAL(0),

    /** The best of the rows that can change: N and a reserve. */
    LEADING(1),

    /** Rows that each leading row beats. They are read only when the reserve is used up. */
    TRAILING(2);

    private static final List<Tier> ALL = List.of(values());

    private final byte code;

    Tier(int code) {
        this.code = (byte) code;
    }

    static Tier of(byte code) {
        return ALL.get(code);
    }

    byte code() {
        return code;
    }
}
