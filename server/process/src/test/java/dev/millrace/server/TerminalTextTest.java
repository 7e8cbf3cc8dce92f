package dev.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TerminalTextTest {

    @Test
    void control_characters_are_escaped() {
        assertThat(TerminalText.line("\u001b]0;title\u0007\u001b[2Jx\u009b1A\u007f"))
                .isEqualTo("\\u001b]0;title\\u0007\\u001b[2Jx\\u009b1A\\u007f");
        assertThat(TerminalText.line("a\r\nb\tc\u2028d\u202Ee")).isEqualTo("a\\r\\nb\\tc\\u2028d\\u202ee");
    }

    @Test
    void text_of_every_language_stays_as_it_is() {
        String text = "größe 日本 हिन्दी العربية 👩‍👧 \\n";
        assertThat(TerminalText.line(text)).isEqualTo(text);
    }

    @Test
    void several_lines_keep_their_ends() {
        assertThat(TerminalText.lines("a\n\tat b\u001b[1m\n")).isEqualTo("a\n\tat b\\u001b[1m\n");
    }

    @Test
    void a_terminal_shows_some_characters_in_two_columns_and_some_in_none() {
        assertThat(TerminalText.columns("größe")).isEqualTo(5);
        assertThat(TerminalText.columns("日本")).isEqualTo(4);
        assertThat(TerminalText.columns("안녕")).isEqualTo(4);
        assertThat(TerminalText.columns("🙏!")).isEqualTo(3);
        assertThat(TerminalText.columns("e\u0301")).isEqualTo(1);
    }
}
