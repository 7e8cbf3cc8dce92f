package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SchemasTest extends BrowserCase {

    private static final String SECOND = RecordsTest.ORDER.replace(
            "{\"name\": \"id\"",
            "{\"name\": \"note\", \"type\": [\"null\", \"string\"], \"default\": null, \"doc\": \"" + HOSTILE
                    + "\"}, {\"name\": \"id\"");

    @Test
    void shows_the_fields_and_changes_of_a_subject_and_sets_its_level() throws Exception {
        String subject = "schemas/../%" + HOSTILE;
        RecordsTest.register(subject, RecordsTest.ORDER);
        RecordsTest.register(subject, SECOND);
        browser.open("#/schemas");
        browser.fill("Search subjects", "schemas/");
        browser.click(subject);
        browser.awaitTextIn("[aria-label=Fields]", "optional string", "decimal(9, 2)", HOSTILE);

        browser.click("Changes");
        browser.awaitTextIn("[aria-label='Changed fields']", "note", "added");
        browser.awaitTextIn("ins", "\"name\": \"note\"");

        browser.click("Change");
        browser.select("Level", "FULL");
        browser.click("Set the level");
        browser.awaitText("FULL: a new version and the latest one");
        assertThat(server.millrace("schemas", "compatibility", subject, "--schema-registry-url", server.url()))
                .isEqualToIgnoringNewLines("FULL");
    }

    @Test
    void shows_the_schemas_of_a_topic() throws Exception {
        server.createTopic("schemas-tab", 1);
        RecordsTest.register("schemas-tab-value", RecordsTest.ORDER);
        RecordsTest.register("schemas-tab-key", "\"string\"");
        browser.open("#/topics/schemas-tab?tab=schemas");
        browser.awaitText("decimal(9, 2)");

        browser.click("Key");
        browser.awaitTextIn(".code", "\"string\"");
    }

    @Test
    void shows_a_foreign_registry_without_its_login() throws Exception {
        RecordsTest.register("schemas-foreign", RecordsTest.ORDER);
        String withLogin = server.url().replace("://", "://ada:s3cret@");
        try (var other = new Server(folder.resolve("foreign"), "schema.registry.url=" + withLogin)) {
            assertThat(other.get("/console/api/schemas/subject?subject=schemas-foreign")
                            .body())
                    .contains("decimal(9, 2)");
            assertThat(other.get("/console/api/about").body())
                    .contains(server.url())
                    .doesNotContain("s3cret");
        }
    }
}
