package dev.grapevine.chaincode.template;

/** A template is malformed, uses an unsupported feature, or does not fit its data. */
public final class TemplateException extends Exception {
    private static final long serialVersionUID = 1L;

    TemplateException(String message) {
        super(message);
    }
}
