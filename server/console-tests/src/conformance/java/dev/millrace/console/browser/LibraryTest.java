package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The page's functions, called in the browser. */
class LibraryTest extends BrowserCase {

    /** Runs the body of an asynchronous function, with the exports of ui/index.js in {@code ui} and {@code input}. */
    private static Object call(String body, Object input) {
        browser.open("#/library");
        return browser.script(
                "const [input] = arguments; const index = document.querySelector('link[href$=\"/ui/index.js\"]').href;"
                        + " return import(index).then(async ui => {" + body + "})",
                input);
    }

    /** A dialog's buttons move when its dry run arrives. */
    @Test
    void a_click_of_the_tests_follows_a_button_that_moves_away() {
        call("""
                window.clicked = [];
                const button = name => ui.html`<button onClick=${() => clicked.push(name)}>${name}</button>`;
                const box = document.body.appendChild(document.createElement('dialog'));
                ui.render([button('Aimed'), button('Other')], box);
                box.showModal();
                box.addEventListener('mousemove', () => box.append(box.firstChild), { once: true });
                """, "");

        browser.click("Aimed");

        assertThat(browser.script("document.querySelector('dialog').remove(); return clicked"))
                .isEqualTo(List.of("Aimed"));
    }

    @Test
    void a_row_that_moves_to_the_top_shows_its_new_details() {
        Object text = call("""
                const box = document.createElement('div');
                const columns = [{ key: 'name', label: '' }];
                const draw = (...rows) => ui.render(ui.html`
                  <${ui.Table} columns=${columns} rows=${rows} rowKey=${row => row.name} details=${row => row.cause} />`, box);
                draw({ name: 'a' }, { name: 'b' }, { name: 'c' }, { name: 'd' });
                draw({ name: 'd', cause: '!' }, { name: 'a' }, { name: 'b' }, { name: 'c' });
                return box.querySelector('tbody').textContent;
                """, "");

        assertThat(text).isEqualTo("d!abc");
    }

    @Test
    void json_keeps_the_digits_of_numbers() {
        String json =
                "[9007199254740993,-9223372036854775808,12.50,0.12345678901234567890123,1E+400,0.1,7,\"1.10\\\"\"]";

        assertThat(call("return ui.stringifyJson(ui.parseJson(input))", json)).isEqualTo(json);
        assertThat(call("return ui.parseJson(input).map(each => typeof each).join()", "[0.0,1.5E10,3]"))
                .isEqualTo("number,number,number");
    }

    @Test
    void figures_are_short_or_exact() {
        Object figures = call("""
                const f = ui.format;
                return [f.number(ui.parseJson('9007199254740993')), f.number(null), f.rate(1234), f.rate(0.001), f.bytes(999_999),
                  f.bytes(0), f.duration(59_999), f.duration(7_500_000), f.count(1, 'record')].join('|');
                """, "");

        assertThat(figures).isEqualTo("9,007,199,254,740,993|–|1.23K/s|<0.01/s|1 MB|0 B|59 s|2 h 5 min|1 record");
    }

    @Test
    void a_shell_reads_the_names_of_a_command_unchanged() throws Exception {
        List<String> names =
                List.of("-x", "", "it's", "$(exit 1) `exit 1` !", "a\nb\\\u001b'\u202e", "~", "*", "é", HOSTILE);
        Object command = call("return ui.command('pause', input)", names);

        Process shell = new ProcessBuilder("bash").start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(("millrace() { printf '%s\\0' \"$@\"; }\n" + command + "\n").getBytes(UTF_8));
        }

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo("pause\0--url\0" + server.url() + "\0--\0" + String.join("\0", names) + "\0");
    }

    @Test
    void a_name_of_dots_never_calls_another_route() {
        assertThat(call("return ui.api.delete(ui.path`/connectors/${input}/offsets`).catch(ui.messageOf)", ".."))
                .asString()
                .contains("use the millrace command");
    }

    @Test
    void a_poll_rests_while_hidden_and_marks_its_last_data_as_stale_after_a_failure() {
        call("""
                window.asked = [];
                const load = () => new Promise((resolve, reject) => asked.push({ resolve, reject }));
                const Probe = () => ui.html`<${ui.Loaded} poll=${ui.usePoll(load, [], { intervalMs: 1 })}>${text => text}<//>`;
                ui.render(ui.html`<${Probe} />`, document.body.appendChild(document.createElement('output')));
                """, "");

        answer(0, "resolve('first')");
        answer(1, "reject(new Error('No broker'))");
        browser.awaitTextIn("output", "first", "Last updated", "No broker");

        answer(2, "resolve('second'); Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
        browser.until(() -> assertThat(browser.text("output")).isEqualTo("second"));
        assertThat(browser.script("return new Promise(end => setTimeout(() => end(asked.length), 50))"))
                .isEqualTo(3L);

        browser.script("delete document.hidden; document.dispatchEvent(new Event('visibilitychange'))");
        answer(3, "resolve('third')");
        browser.awaitTextIn("output", "third");
    }

    private static void answer(long request, String how) {
        browser.until(() -> assertThat(browser.script("return asked.length")).isEqualTo(request + 1));
        browser.script("asked.at(-1)." + how);
    }
}
