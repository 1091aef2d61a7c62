package dev.vt.control.compute.disktransfer;

/** Ends a transfer with a failure that is shown to the user. */
final class TransferException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final TransferFailure.Reason reason;
    private final String hint;

    TransferException(TransferFailure.Reason reason, String detail, String hint) {
        super(detail);
        this.reason = reason;
        this.hint = hint;
    }

    TransferFailure failure() {
        return new TransferFailure(reason, String.valueOf(getMessage()), hint);
    }
}
