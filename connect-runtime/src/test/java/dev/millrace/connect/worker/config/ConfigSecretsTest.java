package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.secret.EncryptedValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigSecretsTest {

    private static final String KEY = "A".repeat(43) + "=";
    private static final String NEW_KEY = "Q".repeat(43) + "=";
    private static final Map<String, String> CONFIG =
            Map.of("pin", "sésame $1}", "url", "https://me:tiger@old/", "user", "me");

    private static ConfigSecrets secrets(String keys) {
        return new ConfigSecrets(config -> Optional.of(Set.of("pin")), new EncryptedValues(keys), true);
    }

    static List<String> keys() {
        return List.of("", KEY);
    }

    @ParameterizedTest
    @MethodSource("keys")
    void a_shown_config_is_stored_again_without_a_change(String keys) {
        ConfigSecrets secrets = secrets(keys);
        Map<String, String> stored = secrets.toStore(CONFIG);

        Map<String, String> shown = secrets.shown(stored);

        assertThat(shown).isEqualTo(Map.of("pin", "[hidden]", "url", "https://me:[hidden]@old/", "user", "me"));
        assertThat(secrets.toStore(secrets.withStoredValues(shown, stored))).isEqualTo(stored);
        assertThat(changed(secrets, shown, stored)).isEmpty();
        assertThat(changed(secrets, CONFIG, stored)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("keys")
    void a_url_with_another_host_keeps_its_password(String keys) {
        assertThat(secrets(keys)
                        .withStoredValues(
                                Map.of("url", "https://me:[hidden]@new/"),
                                secrets(keys).toStore(CONFIG)))
                .containsEntry("url", "https://me:tiger@new/");
    }

    @Test
    void another_secret_is_a_change() {
        assertThat(changed(
                        secrets(KEY),
                        Map.of("pin", "other", "user", "me"),
                        secrets(KEY).toStore(CONFIG)))
                .containsExactly("pin", "url");
    }

    @Test
    void a_mask_without_a_stored_secret_is_refused() {
        assertThatThrownBy(() -> secrets("").withStoredValues(Map.of("pin", "[hidden]"), null))
                .hasMessageStartingWith("pin contains [hidden]");
    }

    @Test
    void the_mask_is_an_ordinary_value_in_other_settings() {
        assertThat(secrets("").withStoredValues(Map.of("user", "[hidden]"), CONFIG))
                .containsEntry("user", "[hidden]");
    }

    @Test
    void storing_again_moves_secrets_to_the_first_key() {
        Map<String, String> stored = secrets(KEY).toStore(CONFIG);

        assertThat(stored.toString()).doesNotContain("tiger", "sésame");
        assertThat(secrets(NEW_KEY + ", " + KEY).toStore(stored))
                .isEqualTo(secrets(NEW_KEY).toStore(CONFIG))
                .isNotEqualTo(stored);
        assertThat(secrets("none," + KEY).toStore(stored)).isEqualTo(CONFIG);
    }

    @Test
    void a_worker_without_the_key_names_the_remedy() {
        try (var other = new Secrets(Map.of(EncryptedValues.NAME, new EncryptedValues(NEW_KEY)))) {
            assertThatThrownBy(() -> other.resolve(secrets(KEY).toStore(CONFIG)))
                    .hasMessageContaining("add its key to secrets.encryption.keys");
        }
    }

    @Test
    void a_malformed_key_is_refused_without_being_quoted() {
        assertThatThrownBy(() -> secrets(KEY + ",hunter2!"))
                .hasMessageStartingWith("Key 2 of")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void without_masking_a_config_is_shown_as_it_was_written() {
        var unmasked = new ConfigSecrets(config -> Optional.of(Set.of("pin")), new EncryptedValues(KEY), false);

        assertThat(unmasked.shown(unmasked.toStore(CONFIG))).isEqualTo(CONFIG);
    }

    @Test
    void all_values_are_masked_while_the_plugin_fails_to_define_them() {
        var failing = new ConfigSecrets(config -> Optional.empty(), new EncryptedValues(""), true);

        assertThat(failing.shown(CONFIG).values()).containsOnly("[hidden]");
        assertThat(failing.withStoredValues(failing.shown(CONFIG), CONFIG)).isEqualTo(CONFIG);
    }

    @Test
    void a_copy_in_a_task_is_masked() {
        assertThat(secrets("").shown(Map.of("login", "me/tiger"), CONFIG)).containsEntry("login", "me/[hidden]");
    }

    /** Returns the settings that storing the wanted config would add, remove or give another value. */
    static SortedSet<String> changed(ConfigSecrets secrets, Map<String, String> wanted, Map<String, String> stored) {
        Map<String, String> after = secrets.revealed(secrets.withStoredValues(wanted, stored));
        Map<String, String> before = secrets.revealed(stored);
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .filter(setting -> after.containsKey(setting) != before.containsKey(setting)
                        || !Objects.equals(after.get(setting), before.get(setting)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
