package dev.millrace.connect.worker.code;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeGuardTest {

    private static final String LOOPBACK = "127.0.0.1:9092";

    private static CodeGuard guard(CodePolicy policy, String listener, String broker) {
        return new CodeGuard(policy, new Exposure(List.of(LOOPBACK, listener), false), () -> List.of(LOOPBACK, broker));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"localhost:9092", "http://127.0.0.1:0", " PLAINTEXT://127.0.0.2:1", "SSL://[::1]:1", "::1:1"})
    void allows_loopback(String address) {
        assertThatCode(guard(CodePolicy.AUTO, address, address)::check).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONTROLLER://:9093", "http://0.0.0.0:8083", "http://[::]:8083", "192.0.2.1:9092"})
    void refuses_other_addresses_unless_the_operator_allows_them(String address) {
        assertThatThrownBy(guard(CodePolicy.AUTO, address, LOOPBACK)::check)
                .hasMessageContainingAll("its listener " + address, "connect.job.code.allow=always");
        assertThatThrownBy(guard(CodePolicy.AUTO, LOOPBACK, address)::check)
                .hasMessageContainingAll("the broker " + address, "connect.job.code.allow=always");
        assertThatCode(guard(CodePolicy.ALWAYS, address, address)::check).doesNotThrowAnyException();
    }

    @Test
    void refuses_a_server_that_any_web_page_may_call() {
        var guard = new CodeGuard(CodePolicy.AUTO, new Exposure(List.of(LOOPBACK), true), List::of);

        assertThatThrownBy(guard::check).hasMessageContaining("any web page");
    }

    @Test
    void never_refuses_loopback_too() {
        assertThatThrownBy(guard(CodePolicy.NEVER, LOOPBACK, LOOPBACK)::check)
                .hasMessageContaining("job.code.allow is never");
    }
}
