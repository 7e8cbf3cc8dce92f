package dev.millrace.sql.expression;

import dev.millrace.sql.plan.SqlType;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides how far a collation of PostgreSQL or MySQL can be followed.
 *
 * @param rules for {@link Collators}: the collation's own, the nearest ones, or none for code points
 * @param isDeterministic whether only the same code points are equal
 * @param isExact whether the rules are the collation's own
 */
record Collation(String rules, boolean isDeterministic, boolean isExact) {

    static final Collation BINARY = new Collation("", true, true);
    static final Collation PADDED = new Collation(Collators.PAD_SPACE, false, true);

    private static final Pattern CODE_POINTS = Pattern.compile(
            "(?i)C|POSIX|C\\.UTF-?8|ucs_basic|pg_c_utf8|pg_unicode_fast|binary|(utf8\\w*|ascii)_(nopad|0900)_bin");
    private static final Pattern ICU = Pattern.compile("(\\S+)-x-icu( nondeterministic)?( with rules)?");
    private static final Pattern C_LIBRARY = Pattern.compile("([a-z]{2,3})[-_]([A-Z]{2})([.@]\\S+)?");
    private static final Pattern MYSQL = Pattern.compile("[a-z0-9_]+_(ci|cs|ks|w2|bin)");

    /** Those that follow the Unicode Collation Algorithm without the rules of a language. */
    private static final Pattern MYSQL_UNICODE =
            Pattern.compile("utf8(mb[34])?_(unicode(_520)?|0900|uca1400)(_nopad)?(_a[is])?_c[is]");

    /** Returns that of a text, or of an array of it. */
    static Collation of(SqlType type) {
        String described = Types.element(type).collation();
        return described == null ? BINARY : of(described);
    }

    /** @param described see {@link dev.millrace.rows.contract.Table#collations} */
    static Collation of(String described) {
        String name = nameIn(described);
        Matcher icu = ICU.matcher(name);
        Matcher locale = C_LIBRARY.matcher(name);
        if (CODE_POINTS.matcher(name).matches()) {
            return BINARY;
        } else if (icu.matches()) {
            return new Collation(Collators.ICU + icu.group(1), icu.group(2) == null, icu.group(3) == null);
        } else if (locale.matches()) {
            // The order is that of the server's C library. ICU agrees with glibc on letters, but not on punctuation.
            return new Collation(Collators.ICU + locale.group(1) + "-" + locale.group(2), true, false);
        }
        return MYSQL.matcher(name).matches() ? ofMySql(name) : new Collation("", true, false);
    }

    /** MySQL has its own tables of weights. Those of a language would set apart other letters, so they get no nearest rules. */
    private static Collation ofMySql(String name) {
        String padding = name.contains("_nopad") || name.contains("_0900") ? "" : Collators.PAD_SPACE;
        if (name.matches("(utf8(mb[34])?|ascii)_general(_nopad)?_ci")) {
            return new Collation(padding + Collators.GENERAL_CI, false, false);
        } else if (MYSQL_UNICODE.matcher(name).matches()) {
            String strength = name.endsWith("_as_cs") ? "level3" : name.endsWith("_as_ci") ? "level2" : "level1";
            String caseLevel = name.endsWith("_ai_cs") ? "-kc" : "";
            return new Collation(padding + Collators.ICU + "und-u-ks-" + strength + caseLevel, false, false);
        }
        return new Collation(padding, false, name.matches("(utf8(mb[34])?|ascii)_bin"));
    }

    /** Returns the language by which ICU changes the case of whole texts. The others change each code point on its own. */
    static Optional<Locale> languageOf(SqlType type) {
        Matcher icu = ICU.matcher(nameIn(String.valueOf(type.collation())));
        return icu.matches() ? Optional.of(Locale.of(icu.group(1).split("[-_@]", 2)[0])) : Optional.empty();
    }

    private static String nameIn(String described) {
        return described.substring(described.indexOf(": ") + 1).strip().replaceFirst("^unicode$", "und-x-icu");
    }

    /** Returns whether a query may name a collation that none of its columns has. */
    static boolean isKnown(String name) {
        Collation named = of(name);
        return named.isExact || named.hasRules();
    }

    /** Returns whether it compares by more than code points and blanks. */
    boolean hasRules() {
        return !rules.replace(Collators.PAD_SPACE, "").isEmpty();
    }

    boolean isBinary() {
        return equals(BINARY);
    }
}
