package dev.millrace.rows.contract.problem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProblemTest {
    private static final Problem MISSING =
            Code.MISSING_TABLE.of("there is no table {}; create it, or set {auto.create=true}", Term.table("t"));

    @Test
    void a_template_gives_the_line_the_subject_and_the_terms() {
        assertThat(MISSING).hasToString("there is no table t; create it, or set auto.create=true");
        assertThat(MISSING.getCause()).isEqualTo("there is no table t");
        assertThat(MISSING.getRemedy()).isEqualTo("create it, or set auto.create=true");
        assertThat(MISSING.subject()).isEqualTo(Term.table("t"));
        assertThat(MISSING.text().terms())
                .containsSubsequence(Term.of(Term.Kind.REMEDY, "; ", ""), Term.setting("auto.create", true));
    }

    @Test
    void data_is_never_read_as_a_template() {
        Text text = Text.format("{} {field.{}.type={}}", "{batch.size}; {}", "a={}", "x=y");

        assertThat(text).hasToString("{batch.size}; {} field.a={}.type=x=y");
        assertThat(text.terms())
                .filteredOn(term -> term.kind() != Term.Kind.WORDS)
                .containsExactly(Term.setting("field.a={}.type", "x=y"));
    }

    @Test
    void other_braces_are_words() {
        assertThat(Text.format("${table} {{field}} {\"a\": 1}")).hasToString("${table} {{field}} {\"a\": 1}");
    }

    @Test
    void a_wrapper_keeps_the_problem_of_its_cause() {
        Problem found = Problem.from(new IllegalStateException("task 0: " + MISSING, new ProblemException(MISSING)));

        assertThat(found).isEqualTo(MISSING.withText("task 0: ", MISSING));
    }

    @Test
    void another_exception_has_the_general_code() {
        assertThat(Problem.from(new IllegalStateException("set batch.size")))
                .isEqualTo(Problem.of(Code.OTHER, "set batch.size"));
    }

    @Test
    void a_hidden_secret_stays_in_no_term() {
        Problem problem =
                Code.BAD_ROW.of("{} in {connection.url={}}; set {batch.size}", Term.column("s3cret"), "db:s3cret");

        Problem hidden = problem.hide(text -> text.replace("s3cret", "***"));

        assertThat(hidden).hasToString("*** in connection.url=db:***; set batch.size");
        assertThat(hidden.subject()).isNull();
        assertThat(hidden.text().terms())
                .endsWith(Term.setting("batch.size"))
                .noneMatch(term -> (term.name() + term.value()).contains("s3cret"));
    }
}
