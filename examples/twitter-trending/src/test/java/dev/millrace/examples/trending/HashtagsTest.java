package dev.millrace.examples.trending;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HashtagsTest {

    private static Iterable<String> hashtags(String text) {
        return Hashtags.of(text);
    }

    @Test
    void a_hashtag_has_a_letter() {
        assertThat(hashtags("the #16 to #3rd street, #2024_12 #_ #1_2 #２０")).containsExactly("3rd");
    }

    @Test
    void a_hashtag_does_not_touch_a_word_or_another_hashtag() {
        assertThat(hashtags("it&#39;s C#major &#x27; #one#two x_#y 漢字#漢字")).isEmpty();
        assertThat(hashtags("(#one) #two/#three \"#four\",#five。#漢字"))
                .containsExactly("one", "two", "three", "four", "five", "漢字");
    }

    @Test
    void a_web_address_has_no_hashtags() {
        assertThat(hashtags("https://example.org/#about http://example.org/a?b#c #https://example.org #d"))
                .containsExactly("d");
    }

    @Test
    void emoji_end_words_and_are_no_hashtags() {
        assertThat(hashtags("✌️#peace 🙏#pray press #️⃣")).containsExactly("peace", "pray");
    }

    @Test
    void hashtags_are_those_of_every_language() {
        assertThat(hashtags("＃Ｔａｇ #il·lusió #Żółw #می‌خواهم #महात्मा"))
                .containsExactly("ｔａｇ", "il·lusió", "żółw", "می‌خواهم", "महात्मा");
    }

    @Test
    void a_web_address_ends_at_a_character_that_it_cannot_have() {
        assertThat(hashtags("http://t.co/abc\\#tag")).containsExactly("tag");
    }

    @Test
    void hashtags_are_those_that_the_library_finds_in_the_whole_text() {
        List<String> parts = List.of(
                "#",
                "#",
                "＃",
                "a",
                "Tag",
                "7",
                "_",
                "漢",
                "é",
                " ",
                " ",
                "\n",
                "\t",
                "\u00A0",
                ".",
                "/",
                "?",
                "=",
                "&",
                "\\",
                "(",
                ")",
                "@",
                ":",
                "http://",
                "https://t.co/",
                "example.com",
                "x.co.jp",
                "✌️",
                "\u20E3",
                "\u200C");
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String text = random.ints(1 + random.nextInt(16), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());

            assertThat(hashtags(text))
                    .as(text)
                    .containsExactlyElementsOf(new StraightComputation.Tweet(1L, 0, "ada", text, 0, 0).hashtags());
        }
    }

    @Test
    void a_long_word_does_not_stall_the_library() {
        assertThat(hashtags("#a," + "a.".repeat(10_000) + "#b #c," + "a-".repeat(10_000) + "a.b"))
                .containsExactly("a", "b", "c");
    }
}
