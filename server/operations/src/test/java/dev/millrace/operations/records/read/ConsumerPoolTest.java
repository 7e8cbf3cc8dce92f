package dev.millrace.operations.records.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.access.BrokerLogin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class ConsumerPoolTest {

    private record Login(Map<String, Object> clientSettings, CompletableFuture<Void> ended) implements BrokerLogin {
        Login(String user) {
            this(Map.of("sasl.jaas.config", user), new CompletableFuture<>());
        }
    }

    private final List<Object> createdFor = new ArrayList<>();
    private final Deque<Runnable> sweeps = new ArrayDeque<>();
    private final ConsumerPool pool = new ConsumerPool(
            settings -> {
                createdFor.add(settings.get("sasl.jaas.config"));
                return new MockConsumer<>("earliest");
            },
            sweeps::add);
    private final Login ada = new Login("ada");

    @Test
    void lends_a_consumer_only_to_its_own_login() {
        MockConsumer<?, ?> first = borrow(ada);

        assertThat(borrow(new Login("bob"))).isNotSameAs(first);
        assertThat(borrow(new Login("ada"))).isNotSameAs(first);
        assertThat(borrow(ada)).isSameAs(first);
        assertThat(createdFor).containsExactly("ada", "bob", "ada");
    }

    @Test
    void closes_the_consumers_of_a_login_that_ends() {
        MockConsumer<?, ?> own = borrow(ada);
        MockConsumer<?, ?> other = borrow(new Login("bob"));

        ada.ended().complete(null);

        assertThat(own.closed()).isTrue();
        assertThat(other.closed()).isFalse();
    }

    @Test
    void closes_a_consumer_whose_login_ends_while_it_reads() {
        var consumer = (MockConsumer<?, ?>) pool.use(ada, false, lent -> {
            ada.ended().complete(null);
            return lent;
        });

        assertThat(consumer.closed()).isTrue();
        assertThat(borrow(ada).closed()).isTrue();
    }

    @Test
    void closes_a_consumer_that_the_brokers_have_refused() {
        MockConsumer<?, ?> consumer = borrow(ada);

        assertThatThrownBy(() -> pool.use(ada, false, lent -> {
                    throw new TopicAuthorizationException(Set.of("orders"));
                }))
                .isInstanceOf(TopicAuthorizationException.class);

        assertThat(consumer.closed()).isTrue();
    }

    @Test
    void closes_the_oldest_consumer_when_too_many_are_idle() {
        List<Boolean> closed = IntStream.rangeClosed(0, ConsumerPool.IDLE_MAX)
                .mapToObj(user -> borrow(new Login("user" + user)))
                .toList()
                .stream()
                .map(MockConsumer::closed)
                .toList();

        assertThat(closed).startsWith(true).containsOnlyOnce(true);
    }

    @Test
    void closes_a_consumer_that_is_idle_from_one_sweep_to_the_next() {
        MockConsumer<?, ?> unused = borrow(new Login("bob"));
        MockConsumer<?, ?> used = borrow(ada);

        sweeps.remove().run();
        borrow(ada);
        sweeps.remove().run();

        assertThat(unused.closed()).isTrue();
        assertThat(used.closed()).isFalse();
        sweeps.remove().run();
        assertThat(used.closed()).isTrue();
        assertThat(sweeps).isEmpty();
    }

    private MockConsumer<?, ?> borrow(Login login) {
        Consumer<byte[], byte[]> consumer = pool.use(login, false, lent -> lent);
        return (MockConsumer<?, ?>) consumer;
    }
}
