package dev.millrace.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.server.login.LoginThrottle.Source;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class LoginThrottleTest {

    private static final Source HOME = new Source("alice", "10.0.0.1");
    private static final Source AWAY = new Source("alice", "10.0.0.2");

    private final LoginThrottle throttle = new LoginThrottle();

    /** Guesses each 10 ms for the time, and returns the number of guesses that were allowed. */
    private int guess(IntFunction<Source> sources, long forMs) {
        int allowed = 0;
        for (int i = 0; i * 10L < forMs; i++) {
            if (throttle.waitMs(sources.apply(i), i * 10L) == 0) {
                throttle.onAttempt(sources.apply(i), i, i * 10L);
                allowed++;
            }
        }
        return allowed;
    }

    @Test
    void a_user_at_an_address_has_five_attempts_and_then_four_a_minute() {
        assertThat(guess(i -> HOME, 61_000)).isEqualTo(5 + 4);
    }

    @Test
    void a_user_has_twenty_attempts_a_minute_from_all_addresses() {
        assertThat(guess(i -> new Source("alice", "address " + i), 61_000)).isEqualTo(20 + 20);
    }

    @Test
    void an_address_has_two_attempts_a_second_for_all_users() {
        assertThat(guess(i -> new Source("user " + i, "10.0.0.1"), 60_100)).isEqualTo(50 + 120);
    }

    @Test
    void one_guesser_does_not_delay_the_user_elsewhere() {
        guess(i -> AWAY, 600_000);

        assertThat(throttle.waitMs(HOME, 600_000)).isZero();
    }

    @Test
    void many_guessers_do_not_delay_the_user_where_it_has_logged_in_before() {
        throttle.onSuccess(HOME);
        guess(i -> new Source("alice", "address " + i), 1_000);

        assertThat(throttle.waitMs(HOME, 1_000)).isZero();
        assertThat(throttle.waitMs(AWAY, 1_000)).isPositive();
    }

    @Test
    void a_repeated_wrong_password_counts_once_against_the_user() {
        for (int second = 0; second < 100; second++) {
            throttle.onAttempt(HOME, "outdated", second * 1_000L);
        }

        assertThat(throttle.waitMs(HOME, 100_000)).isZero();
    }

    @Test
    void a_success_takes_back_its_own_attempt_only() {
        guess(i -> HOME, 40);
        throttle.refund(HOME, throttle.onAttempt(HOME, "right", 40));
        throttle.onSuccess(HOME);
        assertThat(throttle.waitMs(HOME, 40)).isZero();

        throttle.onAttempt(HOME, "fifth", 40);

        assertThat(throttle.waitMs(HOME, 40)).isPositive();
    }

    @Test
    void forgets_the_oldest_keys_at_its_limit() {
        guess(i -> HOME, 100);
        for (int i = 0; i < LoginThrottle.KEYS_MAX; i++) {
            throttle.onAttempt(new Source("user " + i, "address " + i), i, 100);
        }

        assertThat(throttle.waitMs(HOME, 100)).isZero();
    }
}
