package dev.millrace.manual;

import java.util.List;

/**
 * The text below a heading, as the search reads it.
 *
 * @param page the page's name, such as {@code guide/start}
 * @param title the page's title
 */
record Section(String page, String title, String heading, String anchor, List<Passage> passages) {

    /**
     * A paragraph, an item of a list, a row of a table or a block of code.
     *
     * @param anchor that of a row, or else that of the section
     * @param messages the product's messages that a row quotes, each as the parts between its variables
     */
    record Passage(String text, String anchor, boolean code, List<List<String>> messages) {}
}
