package dev.millrace.rows.contract.problem;

/** A place in the manual that explains a problem better than the section of its {@link Code}. */
public enum HelpPage {
    CONNECTING("guide/troubleshooting#cant-connect-or-log-in"),
    JOB_START("guide/troubleshooting#a-job-refuses-to-start"),
    REFUSED_ROW("guide/troubleshooting#a-row-is-refused"),
    SQL_FUNCTIONS("sql/functions"),
    SQL_QUERIES("sql/queries");

    private final String place;

    HelpPage(String place) {
        this.place = place;
    }

    /** Returns a term without words, for the end of a text. */
    public Term link() {
        return Term.of(Term.Kind.PAGE, "", place);
    }

    /** Returns the advice to read a whole page, such as "see docs/sql/queries.md". */
    public Term advice() {
        return link().as("see docs/" + place + ".md");
    }
}
