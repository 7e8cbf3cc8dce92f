package dev.millrace.connector.iceberg.index;

/**
 * A change in the index. Keys count as equal if 109 bits of their SHA-256 are. The hash resists collisions, since users choose the keys.
 *
 * @param change has the number of the change, the rows that stay, and the effect, from the highest bits down. So it orders the changes
 */
public record KeyEntry(long high, long low, long change) {

    public static final int BYTES = 3 * Long.BYTES;

    private static final int EFFECT_BITS = 2;
    private static final int STAYING_BITS = 24;
    private static final int STAYING_MAX = (1 << STAYING_BITS) - 1;
    private static final Effect[] EFFECTS = Effect.values();

    /** @param staying the least number of equal rows after a {@link Effect#DELETE_ONE} */
    @SuppressWarnings("EnumOrdinal") // Only the process that has written an effect reads it.
    public static long change(long number, Effect effect, long staying) {
        return (((number << STAYING_BITS) | Math.min(staying, STAYING_MAX)) << EFFECT_BITS) | effect.ordinal();
    }

    static Effect effect(long change) {
        return EFFECTS[(int) change & ((1 << EFFECT_BITS) - 1)];
    }

    static int staying(long change) {
        return (int) (change >> EFFECT_BITS) & STAYING_MAX;
    }
}
