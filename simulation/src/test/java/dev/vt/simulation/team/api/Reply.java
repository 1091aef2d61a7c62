package dev.vt.simulation.team.api;

/** The response to an operation. */
public record Reply(String operation, int status, Item body) {
    public boolean accepted() {
        return status < 300;
    }

    public Item require() {
        if (!accepted()) {
            throw new Violation(operation + " is accepted", this);
        }
        return body;
    }

    /** Returns the id of the resource that the operation created or changed. */
    public String id() {
        return require().text("resource/id");
    }

    @Override
    public String toString() {
        return operation + " " + status + " "
                + (accepted()
                        ? body.text("resource/id")
                        : body.text("code") + ": " + body.text("detail")
                                + body.json().path("errors"));
    }
}
