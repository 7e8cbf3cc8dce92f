package dev.millrace.connector.jdbc.source.row;

import dev.millrace.rows.contract.problem.Text;

/** The ways in which a field's type changes a value, each with its remedy. */
enum Loss {
    FRACTION("has fractions of a second that its field cuts off", Loss.EXACT_TIMES),
    OFFSET("has times with an offset, which its field moves to UTC", Loss.EXACT_TIMES),
    INFINITY("has infinities, which its field turns into the years 1 and 9999", Loss.EXACT_TIMES),
    ZERO_DATE("has the date 0000-00-00, which its field turns into null", Loss.EXACT_TIMES),
    ZERO_DATE_IN_TARGET(
            "has the date 0000-00-00, which arrives as null", "correct it in the source if its targets need a date"),
    SKIPPED_TIME(
            "has times that the clocks of {db.timezone} skip, which its field moves forward",
            "correct {db.timezone}, or " + Loss.EXACT_TIMES),
    ROUNDING("has decimals that its field rounds", "set {numeric.mapping=none}");

    private static final String EXACT_TIMES = "set {timestamp.granularity=exact}";

    /** Goes on from the column's name. */
    private final String effectTemplate;

    private final String remedyTemplate;

    Loss(String effectTemplate, String remedyTemplate) {
        this.effectTemplate = effectTemplate;
        this.remedyTemplate = remedyTemplate;
    }

    Text effect() {
        return Text.format(effectTemplate);
    }

    Text remedy() {
        return Text.format(remedyTemplate);
    }
}
