package dev.millrace.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.server.login.Credential.Password;
import org.junit.jupiter.api.Test;

class SessionsTest {

    private static final Password ALICE = new Password("alice", "secret");
    private static final Password BOB = new Password("bob", "secret");

    private final Sessions sessions = new Sessions(100, 250);

    @Test
    void a_session_ends_without_input() {
        sessions.open("a", ALICE, 0);

        assertThat(sessions.use("a", 0, 100)).isEmpty();
    }

    @Test
    void input_prolongs_a_session_up_to_its_largest_age() {
        sessions.open("a", ALICE, 0);

        assertThat(sessions.use("a", 0, 90)).contains(ALICE);
        assertThat(sessions.use("a", 0, 180)).contains(ALICE);
        assertThat(sessions.use("a", 0, 249)).contains(ALICE);
        assertThat(sessions.use("a", 0, 250)).isEmpty();
    }

    @Test
    void polls_do_not_prolong_a_session() {
        sessions.open("a", ALICE, 0);

        assertThat(sessions.use("a", 90, 90)).contains(ALICE);
        assertThat(sessions.use("a", 100, 100)).isEmpty();
    }

    @Test
    void a_users_further_sessions_displace_only_its_own() {
        sessions.open("bob", BOB, 0);
        for (int i = 0; i <= Sessions.PER_USER_MAX; i++) {
            sessions.open("a" + i, ALICE, 0);
        }

        assertThat(sessions.use("a0", 0, 0)).isEmpty();
        assertThat(sessions.use("a1", 0, 0)).contains(ALICE);
        assertThat(sessions.use("bob", 0, 0)).contains(BOB);
    }

    @Test
    void the_least_recently_used_session_ends_at_the_limit() {
        for (int i = 0; i < Sessions.COUNT_MAX; i++) {
            sessions.open("s" + i, new Password("user " + i, "secret"), 0);
        }
        sessions.use("s0", 0, 1);
        sessions.open("a", ALICE, 1);

        assertThat(sessions.use("s0", 0, 1)).isPresent();
        assertThat(sessions.use("s1", 0, 1)).isEmpty();
    }

    @Test
    void a_password_is_unused_after_its_last_logout() {
        sessions.open("a", ALICE, 0);
        sessions.open("b", ALICE, 0);

        assertThat(sessions.close("a")).isEmpty();
        assertThat(sessions.use("a", 0, 0)).isEmpty();
        assertThat(sessions.close("b")).contains(ALICE);
    }
}
