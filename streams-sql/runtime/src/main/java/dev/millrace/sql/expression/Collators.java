package dev.millrace.sql.expression;

import dev.millrace.rows.LibraryLoaders;
import dev.millrace.sql.plan.SqlException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.text.Normalizer;
import java.util.ServiceLoader;
import java.util.function.Function;

/**
 * Computes the sort keys of texts. Jobs store those, so the keys of a rule must never change: another version of ICU is another rule,
 * beside this one.
 */
final class Collators {

    /** Stands before another rule, and ignores blanks at the end. */
    static final String PAD_SPACE = "pad ";

    /** Stands before a locale. */
    static final String ICU = "icu4j 79.1 ";

    static final String GENERAL_CI = "general_ci";

    private static final String ICU_JAR = "com.ibm.icu:icu4j:79.1";
    private static final String ICU_SHA256 = "28b292e60d0d00c496bae88a15b2615f89f781be13670aeac9dc90f189570e07";

    /** From this code point on, general_ci drops no accents. */
    private static final int ALPHABETS_END = 0x2000;

    private Collators() {}

    /** Returns a function for any thread. The first call for ICU may fetch it. */
    static Function<String, byte[]> of(String rules) {
        if (rules.startsWith(PAD_SPACE)) {
            return of(rules.substring(PAD_SPACE.length())).compose(text -> TextFunctions.trim(text, " ", "rtrim"));
        } else if (rules.startsWith(ICU)) {
            return icu(rules.substring(ICU.length()));
        }
        return switch (rules) {
            case "" -> TextFunctions::bytes;
            case GENERAL_CI -> text -> TextFunctions.bytes(TextFunctions.map(text, Collators::generalWeight));
            default ->
                throw new SqlException(
                        "the collation " + rules + " is unknown: run the release that planned the query");
        };
    }

    /**
     * MySQL's general_ci weighs each character alone, as its capital without accents. All above U+FFFF are equal. Its table lacks
     * some 500 rare letters that Unicode has given capitals since, so it keeps their two cases apart, and this does not.
     */
    private static int generalWeight(int code) {
        if (code < 0x80 || code >= ALPHABETS_END) {
            return Character.isBmpCodePoint(code) ? Character.toUpperCase(code) : 0xFFFD;
        }
        int base = Normalizer.normalize(Character.toString(code), Normalizer.Form.NFD)
                .codePointAt(0);
        return switch (code) {
            case 'ß' -> 'S';
            case 'й', 'Й' -> 'Й';
            default -> Character.toUpperCase(Character.isUpperCase(base) || Character.isLowerCase(base) ? base : code);
        };
    }

    /** The library has a class loader of its own, so this class can't name its types. */
    private static Function<String, byte[]> icu(String locale) {
        try {
            ClassLoader own = Collators.class.getClassLoader();
            LibraryLoaders fetching =
                    ServiceLoader.load(LibraryLoaders.class, own).findFirst().orElse((jar, sha256) -> own);
            Class<?> collators = fetching.loaderOf(ICU_JAR, ICU_SHA256).loadClass("com.ibm.icu.text.Collator");
            Class<?> locales = collators.getClassLoader().loadClass("com.ibm.icu.util.ULocale");
            Object collator = collators
                    .getMethod("getInstance", locales)
                    .invoke(null, locales.getConstructor(String.class).newInstance(locale));
            collators.getMethod("freeze").invoke(collator);
            Method keyOf = collators.getMethod("getCollationKey", String.class);
            Method bytesOf = keyOf.getReturnType().getMethod("toByteArray");
            return text -> {
                try {
                    return (byte[]) bytesOf.invoke(keyOf.invoke(collator, text));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("ICU has no sort key for a text", e);
                }
            };
        } catch (IOException | ClassNotFoundException e) {
            throw new SqlException(
                    "the collation " + locale + " needs the library " + ICU_JAR + ": " + e.getMessage(), 0, e);
        } catch (ReflectiveOperationException e) {
            throw new SqlException("ICU has no collation " + locale + ": name another one with COLLATE", 0, e);
        }
    }
}
