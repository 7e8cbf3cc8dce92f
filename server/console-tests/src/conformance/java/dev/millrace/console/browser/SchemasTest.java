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
        browser.awaitText("1 subject ·"); // The search moves the row, and a click would miss it.
        browser.click(subject);
        browser.awaitTextIn("[aria-label=Fields]", "optional string", "decimal(9, 2)", HOSTILE);

        browser.click("Changes");
        browser.awaitTextIn("[aria-label='Changed fields']", "note", "added");
        browser.awaitTextIn(".diff .good", "\"name\": \"note\"");

        browser.click("Change");
        browser.select("Level", "FULL");
        browser.click("Set the level");
        browser.awaitText("FULL: a new version and the latest one");
        assertThat(schemas("compatibility", subject)).isEqualToIgnoringNewLines("FULL");
    }

    @Test
    void checks_a_schema_before_it_registers_it() {
        browser.open("#/schemas");
        browser.click("Register a schema");
        browser.fill("Subject", "schemas-new");
        browser.fill("Schema", "\"" + HOSTILE + "\"");
        browser.awaitTextIn("dialog .notice", "The subject refuses this schema");
        browser.fill("Schema", "\"int\"");
        browser.awaitText("The subject accepts", "'\"int\"' | millrace schemas register schemas-new /dev/stdin");
        browser.click("Register");
        browser.awaitTextIn("main", "schemas-new", "of version 1");

        browser.click("New version");
        browser.fill("Schema", "\"string\"");
        browser.awaitTextIn("dialog .notice", "The subject refuses this schema");
        assertThat(browser.texts("dialog button:disabled")).containsExactly("Register");
        browser.fill("Schema", "\"long\"");
        browser.click("Register");
        browser.awaitTextIn("main", "of version 2");
        assertThat(schemas("show", "schemas-new")).isEqualToIgnoringNewLines("\"long\"");
    }

    @Test
    void asks_before_it_deletes_a_version_or_a_subject() throws Exception {
        RecordsTest.register("schemas-old", RecordsTest.ORDER);
        RecordsTest.register("schemas-old", SECOND);
        browser.open("#/schemas/schemas-old?version=2");
        browser.click("Delete version 2");
        browser.awaitText("millrace schemas delete schemas-old 2", "Version 1 becomes the latest");
        browser.click("Delete the version");
        browser.awaitTextIn("main", "of version 1");

        browser.click("Delete subject");
        browser.awaitTextIn("dialog button:disabled", "Delete the subject");
        assertThat(schemas("show", "schemas-old")).contains("Order").doesNotContain("note");
        browser.fill("Type the name to confirm", "schemas-old");
        browser.click("Delete the subject");
        browser.until(() -> assertThat(browser.link()).isEqualTo("#/schemas"));
        assertThat(schemas("list", "schemas-old")).contains("no subjects");
    }

    private static String schemas(String command, String subject) {
        return server.millrace("schemas", command, subject, "--schema-registry-url", server.url());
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
