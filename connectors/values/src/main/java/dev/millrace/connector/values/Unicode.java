package dev.millrace.connector.values;

/** Checks that Java's text is valid Unicode. */
public final class Unicode {

    private Unicode() {}

    /** Refuses text that UTF-8 can't encode: the JDK would write a question mark. */
    public static String require(String text) throws ValueException {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && !isPaired(text, i)) {
                throw new ValueException("has half of a surrogate pair, which is no Unicode character");
            }
        }
        return text;
    }

    private static boolean isPaired(String text, int index) {
        return Character.isSupplementaryCodePoint(text.codePointAt(index))
                || Character.isSupplementaryCodePoint(text.codePointBefore(index + 1));
    }
}
