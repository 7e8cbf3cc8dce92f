package dev.millrace.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.RoleAcls;
import dev.millrace.server.config.LoginSettings;
import dev.millrace.server.login.Credential.Password;
import dev.millrace.server.login.Denial.Kind;
import dev.millrace.testing.Patience;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class LoginsTest {

    private static final long RECHECK_MS = 10_000;
    private static final Password RIGHT = new Password("alice", "right");
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    private final Queue<Runnable> strangers = new ArrayDeque<>();
    private final Queue<Runnable> known = new ArrayDeque<>();
    private long nowMs;
    private Password valid = RIGHT;
    private HttpRole role = HttpRole.OPERATE;
    private boolean brokersAway;
    private boolean flooded;
    private int verifications;

    private final Logins logins = new Logins(
            (credential, before) -> {
                verifications++;
                if (brokersAway) {
                    throw Denial.unavailable("away");
                }
                if (!credential.equals(valid)) {
                    throw Denial.wrongPassword();
                }
                return new Account(ALICE, false, List.of(RoleAcls.granting(role, ALICE)), Map.of());
            },
            new LoginSettings(RECHECK_MS, 3_600_000, 3_600_000),
            () -> nowMs,
            task -> {
                if (flooded) {
                    throw new RejectedExecutionException();
                }
                strangers.add(task);
            },
            known::add);

    private CompletableFuture<Login> finish(CompletableFuture<Login> result) {
        for (Queue<Runnable> tasks : List.of(strangers, known)) {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
        return result;
    }

    private CompletableFuture<Login> logIn(Password password) {
        return finish(logins.logIn(password, HERE));
    }

    private static Kind denial(CompletableFuture<Login> result) {
        assertThat(result).isCompletedExceptionally();
        return result.handle((login, e) -> ((Denial) (e instanceof Denial ? e : e.getCause())).kind())
                .join();
    }

    private static void assertEnded(Login login) {
        assertThat(login.ended()).succeedsWithin(Duration.ofMillis(Patience.LIMIT_MS));
    }

    @Test
    void requests_with_one_password_share_a_verification_until_it_is_old() {
        CompletableFuture<Login> first = logins.logIn(RIGHT, HERE);
        Login login = logIn(RIGHT).join();
        nowMs = RECHECK_MS - 1;

        assertThat(first).isCompletedWithValue(login);
        assertThat(logins.logIn(RIGHT, HERE)).isCompletedWithValue(login);
        assertThat(verifications).isEqualTo(1);
    }

    @Test
    void a_changed_role_counts_after_the_recheck_time() {
        logIn(RIGHT);
        role = HttpRole.LOOK;
        nowMs = RECHECK_MS;

        assertThat(logIn(RIGHT).join().caller("127.0.0.1").map(Caller::role)).contains(HttpRole.LOOK);
    }

    @Test
    void a_changed_password_ends_its_login_and_all_its_sessions() {
        Login login = logIn(RIGHT).join();
        String one = logins.openSession(RIGHT);
        String other = logins.openSession(RIGHT);
        valid = new Password("alice", "new");
        nowMs = RECHECK_MS;

        assertThat(denial(finish(logins.resume(one, 0).orElseThrow()))).isEqualTo(Kind.REFUSED);
        assertThat(logins.resume(other, 0)).isEmpty();
        assertEnded(login);
    }

    @Test
    void a_session_is_not_trusted_while_the_brokers_are_away_and_goes_on_afterwards() {
        logIn(RIGHT);
        String session = logins.openSession(RIGHT);
        brokersAway = true;
        nowMs = RECHECK_MS;
        assertThat(denial(finish(logins.resume(session, 0).orElseThrow()))).isEqualTo(Kind.UNAVAILABLE);

        brokersAway = false;
        nowMs += Logins.FAILURE_MS;

        assertThat(finish(logins.resume(session, 0).orElseThrow())).isCompleted();
    }

    @Test
    void guesses_count_before_they_are_verified_and_the_cache_answers_none_of_the_delayed_ones() {
        logIn(RIGHT);
        String session = logins.openSession(RIGHT);
        for (int i = 0; i < 100; i++) {
            var unused = logins.logIn(new Password("alice", "guess " + i), HERE);
        }

        assertThat(strangers).hasSize(5);
        assertThat(denial(logins.logIn(RIGHT, HERE))).isEqualTo(Kind.DELAYED);
        assertThat(logins.resume(session, 0).orElseThrow()).isCompleted();
    }

    @Test
    void a_client_with_an_outdated_password_costs_little_and_locks_out_no_other() {
        for (nowMs = 0; nowMs < 60_000; nowMs += 10) {
            assertThat(denial(logIn(new Password("alice", "outdated")))).isEqualTo(Kind.REFUSED);
        }

        assertThat(verifications).isEqualTo(60);
        assertThat(logIn(RIGHT)).isCompleted();
    }

    @Test
    void a_flood_of_strangers_does_not_disturb_a_user_who_has_logged_in() {
        logIn(RIGHT);
        flooded = true;
        nowMs = RECHECK_MS;

        assertThat(denial(logIn(new Password("mallory", "guess")))).isEqualTo(Kind.UNAVAILABLE);
        assertThat(logIn(RIGHT)).isCompleted();
    }

    @Test
    void a_password_that_no_mechanism_can_carry_reaches_no_broker() {
        for (Password password :
                List.of(new Password("", "x"), new Password("alice", ""), new Password("admin\0alice", "x"))) {
            assertThat(denial(logIn(password))).isEqualTo(Kind.REFUSED);
        }
        assertThat(verifications).isZero();
    }

    @Test
    void a_logout_ends_the_login() {
        Login login = logIn(RIGHT).join();
        String session = logins.openSession(RIGHT);

        logins.closeSession(session);

        assertThat(logins.resume(session, 0)).isEmpty();
        assertEnded(login);
    }

    @Test
    void an_unused_login_ends_and_its_session_gets_a_new_one() {
        Login login = logIn(RIGHT).join();
        String session = logins.openSession(RIGHT);
        nowMs = Logins.UNUSED_MS_MAX;

        logins.removeUnused();

        assertEnded(login);
        assertThat(finish(logins.resume(session, 0).orElseThrow()).join()).isNotSameAs(login);
    }
}
