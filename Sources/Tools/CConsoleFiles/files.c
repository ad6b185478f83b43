// The console's files, which the program carries, so that it needs no files beside it.
#include "CConsoleFiles.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

// In the order of their names. No rule depends on the order.
static const char style[] = {
#embed "style/charts.css" suffix(,)
#embed "style/difference.css" suffix(,)
#embed "style/frame.css" suffix(,)
#embed "style/pages.css" suffix(,)
#embed "style/parts.css" suffix(,)
#embed "style/plan.css" suffix(,)
#embed "style/queue.css" suffix(,)
    0};

static const char script[] = {
#embed "console.js" suffix(,)
    0};

static const char icon[] = {
#embed "icon.svg" suffix(,)
    0};

const char *il_console_style(void) { return style; }
const char *il_console_script(void) { return script; }
const char *il_console_icon(void) { return icon; }
