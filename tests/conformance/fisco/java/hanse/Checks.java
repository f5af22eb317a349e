// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
package hanse;

import java.util.Objects;
import java.util.regex.Pattern;
import org.fisco.bcos.sdk.v3.client.exceptions.ClientException;
import org.fisco.bcos.sdk.v3.model.RetCode;
import org.fisco.bcos.sdk.v3.transaction.model.exception.ContractException;

/**
 * What the SDK saw of a chain: a line for each fact, and how many hold. A fact that does not hold stops nothing; an
 * exception outside of a fact ends its area and counts as one that does not hold.
 */
final class Checks {
    interface Question<T> {
        T ask() throws Exception;
    }

    interface Area {
        void check(Checks checks, Chain chain) throws Exception;
    }

    interface Part {
        void check() throws Exception;
    }

    private String area = "";
    private int holding;
    private int failing;

    void area(String name, Area area, Chain chain) {
        this.area = name;
        long start = System.nanoTime();
        try {
            area.check(this, chain);
        } catch (Exception | LinkageError error) {
            note("goes through to its end", false, describe(error));
            error.printStackTrace(System.out);
        }
        System.out.printf("     %s: %.1f s%n", name, (System.nanoTime() - start) / 1e9);
    }

    /** A part of an area: an exception ends it alone. */
    void part(Part part) {
        try {
            part.check();
        } catch (Exception error) {
            note("a part goes through to its end", false, describe(error));
            error.printStackTrace(System.out);
        }
    }

    void that(String fact, boolean holds, Object seen) {
        note(fact, holds, seen);
    }

    void equal(String fact, Object expected, Object seen) {
        note(fact, Objects.equals(expected, seen), seen + ", expected " + expected);
    }

    /** The return code of a service of the SDK, whether it comes as a value or in an exception. */
    void code(String fact, int expected, Question<RetCode> question) {
        try {
            RetCode code = question.ask();
            note(fact, code.getCode() == expected, code.getCode() + " " + code.getMessage() + ", expected " + expected);
        } catch (Exception error) {
            note(fact, codeOf(error) == expected, describe(error) + ", expected " + expected);
        }
    }

    /** The question must fail, and the error say something that the pattern finds. */
    void refused(String fact, String pattern, Question<?> question) {
        try {
            note(fact, false, "no error: " + question.ask());
        } catch (Exception error) {
            String text = describe(error);
            note(fact, Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).matcher(text).find(), text + ", expected " + pattern);
        }
    }

    boolean report() {
        System.out.printf("%d facts hold, %d do not%n", holding, failing);
        return failing == 0 && holding > 0;
    }

    private synchronized void note(String fact, boolean holds, Object seen) {
        if (holds) ++holding;
        else ++failing;
        String shown = String.valueOf(seen);
        String why = holds ? "" : " -- saw " + shown.substring(0, Math.min(shown.length(), 500));
        System.out.println((holds ? "ok   " : "FAIL ") + area + ": " + fact + why);
    }

    private static int codeOf(Exception error) {
        if (error instanceof ContractException refusal) return refusal.getErrorCode();
        if (error instanceof ClientException refusal) return refusal.getErrorCode();
        return Integer.MIN_VALUE;
    }

    private static String describe(Throwable error) {
        String code = error instanceof Exception known && codeOf(known) != Integer.MIN_VALUE ? codeOf(known) + " " : "";
        return code + error.getClass().getSimpleName() + ": " + error.getMessage();
    }
}
