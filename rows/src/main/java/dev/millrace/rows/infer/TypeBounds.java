package dev.millrace.rows.infer;

import dev.millrace.rows.type.ValueType;

/**
 * A declared type as an element of the lattice: its {@link Traits}, and the most digits that it allows. The schemas of files, the columns of
 * databases and the inputs of queries are all joined here.
 *
 * @param wholeDigits before the point
 * @param scale the digits after the point, or after the second
 */
public record TypeBounds(long traits, int wholeDigits, int scale) {

    /** Stands for any number of digits. */
    public static final int ANY = Integer.MAX_VALUE;

    /** The digits of a type that has none. A decimal's may be negative. */
    private static final int NO_DIGITS = Integer.MIN_VALUE;

    /** The bottom: a column that has only nulls. */
    public static final TypeBounds NO_VALUES = new TypeBounds(Traits.NONE, NO_DIGITS, NO_DIGITS);

    /** Returns the bounds of a type. An int64 counts as fitting a float64, unless {@link Traits#BEYOND_FLOAT64} is added. */
    public static TypeBounds of(ValueType type) {
        long traits = Traits.ofType(type);
        return switch (type) {
            case BOOLEAN -> new TypeBounds(traits, 1, 0);
            case INT8 -> new TypeBounds(traits, 3, 0);
            case INT16 -> new TypeBounds(traits, 5, 0);
            case INT32 -> new TypeBounds(traits, 10, 0);
            case INT64 -> new TypeBounds(traits, 19, 0);
            case DECIMAL -> decimal(0, ANY);
            default -> NO_VALUES.with(traits);
        };
    }

    /** @param precision 0 for any number of digits */
    public static TypeBounds decimal(int precision, int scale) {
        boolean isOpen = precision == 0 || scale == ANY;
        return new TypeBounds(Traits.ofType(ValueType.DECIMAL), isOpen ? ANY : precision - scale, scale)
                .with(isOpen || precision > NumberTraits.FLOAT64_DIGITS ? Traits.BEYOND_FLOAT64 : Traits.NONE);
    }

    public static TypeBounds time(ValueType type, int fractionDigits) {
        return new TypeBounds(Traits.ofType(type), NO_DIGITS, fractionDigits);
    }

    public TypeBounds with(long more) {
        return new TypeBounds(traits | more, wholeDigits, scale);
    }

    public TypeBounds join(TypeBounds other) {
        return new TypeBounds(
                traits | other.traits, Math.max(wholeDigits, other.wholeDigits), Math.max(scale, other.scale));
    }

    /** Returns whether a number or time of these bounds needs neither another type nor more digits for the values of others. */
    public boolean holds(TypeBounds other) {
        TypeBounds both = join(other);
        boolean hasDigits = both.wholeDigits == wholeDigits && both.scale == scale;
        return both.storedType() == storedType() && (hasDigits || Traits.hasAny(traits, Traits.PRINTED_FLOAT));
    }

    /** Returns all digits of a decimal; 0 for any number of them. */
    public int precision() {
        return wholeDigits == ANY ? 0 : wholeDigits + scale;
    }

    /** Returns the type in which a query computes with all values. Mixed kinds are text, or JSON if one is nested and none is text. */
    public ValueType commonType() {
        if (Traits.kinds(traits) == Traits.NUMBER && Traits.hasAny(traits, Traits.PRINTED_FLOAT)) {
            return Traits.hasAny(traits, Traits.BEYOND_FLOAT32) ? ValueType.FLOAT64 : ValueType.FLOAT32;
        }
        for (ValueType type : ValueType.values()) {
            if (Traits.ofType(type) == (traits & ~Traits.BEYOND_FLOAT64) && wholeDigits <= of(type).wholeDigits) {
                return type;
            }
        }
        return Traits.hasAny(traits, Traits.NESTED) && !Traits.hasAny(traits, Traits.TEXT)
                ? ValueType.JSON
                : ValueType.STRING;
    }

    /** Returns the type that stores all values without loss. Bytes take the text of any value, and numbers take booleans as 1 and 0. */
    public ValueType storedType() {
        if (Traits.hasAny(traits, Traits.BYTES)) {
            return ValueType.BYTES;
        }
        long needed = Traits.hasAny(traits, Traits.NUMBER) ? traits & ~Traits.BOOLEAN : traits;
        ValueType type = new TypeBounds(needed, wholeDigits, scale).commonType();
        return type == ValueType.FLOAT64 && Traits.hasAny(traits, Traits.BEYOND_FLOAT64) ? ValueType.STRING : type;
    }
}
