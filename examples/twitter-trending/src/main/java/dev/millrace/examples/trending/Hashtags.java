package dev.millrace.examples.trending;

import com.twitter.twittertext.Extractor;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.StringTokenizer;

/** Finds hashtags with X's own library. Any thread. */
final class Hashtags {

    private static final Extractor EXTRACTOR = new Extractor();

    /** The longest post on X. A longer word is no text. */
    private static final int WORD_LENGTH_MAX = 25_000;

    /** The search for web addresses takes quadratic time: minutes for 4,000 characters of a.a.a. */
    private static final int SEARCHED_LENGTH_MAX = 500;

    private static final int SEARCHED_DOTS_MAX = 20;

    private Hashtags() {}

    /** Returns the distinct hashtags of a text in lower case, without '#'. */
    static Set<String> of(String text) {
        Set<String> hashtags = new LinkedHashSet<>();
        // The library's search for web addresses is slow. Given words, it searches only those with a hashtag and a dot.
        for (StringTokenizer words = new StringTokenizer(text); words.hasMoreTokens(); ) {
            String word = words.nextToken();
            if ((word.indexOf('#') >= 0 || word.indexOf('\uFF03') >= 0) && word.length() <= WORD_LENGTH_MAX) {
                EXTRACTOR
                        .extractHashtags(searchable(word))
                        .forEach(hashtag -> hashtags.add(hashtag.toLowerCase(Locale.ROOT)));
            }
        }
        return hashtags;
    }

    /** Returns the word; without its dots, and so without web addresses, if the search for these could stall the job. */
    private static String searchable(String word) {
        boolean isCheap = word.length() <= SEARCHED_LENGTH_MAX
                && word.chars().filter(c -> c == '.').count() <= SEARCHED_DOTS_MAX;
        return isCheap ? word : word.replace('.', ' ');
    }
}
