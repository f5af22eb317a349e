// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! JavaScript that strangers wrote, run by QuickJS with a bound on its memory. A script reaches the functions of the host
//! and nothing else of the machine. Its time is not bounded here: a regular expression or a sort runs to its end. So a
//! stranger's script belongs into a process that can be killed.
use crate::abi::slice;
use core::ffi::c_void;
use core::ptr::{null, null_mut};
use rquickjs::function::Rest;
use rquickjs::{
    CString, Coerced, Context, Ctx, Exception, Function, Object, Persistent, Result, Runtime, TypedArray, Value,
};
use std::panic::{AssertUnwindSafe, catch_unwind};

const NOTHING: i32 = 0;
const NUMBER: i32 = 1;
const TEXT: i32 = 2;
const BYTES: i32 = 3;

const STACK_MAX: usize = 1 << 20;
const ARGUMENTS_MAX: usize = 3; // further ones are not passed on

#[repr(C)]
#[derive(Clone, Copy)]
pub struct ScriptValue {
    kind: i32,
    number: f64,
    bytes: *const u8,
    size: usize,
}

const ABSENT: ScriptValue = ScriptValue { kind: NOTHING, number: 0.0, bytes: null(), size: 0 };

fn of_bytes(kind: i32, bytes: &[u8]) -> ScriptValue {
    ScriptValue { kind, bytes: bytes.as_ptr(), size: bytes.len(), ..ABSENT }
}

#[derive(Clone, Copy)]
pub struct Host {
    at: *mut c_void,
    call: unsafe extern "C" fn(*mut c_void, u32, *const ScriptValue, usize, *mut ScriptValue) -> i32,
}

pub struct Script {
    events: Persistent<Object<'static>>, // gone before the runtime in which it lives
    context: Context,
    answer: Vec<u8>,
}

/// What the host sees of a value; `text` keeps the characters of a string while it looks.
fn shown<'js>(value: &Value<'js>, text: &mut Option<CString<'js>>) -> Result<ScriptValue> {
    if let Some(number) = value.as_number().or(value.as_bool().map(f64::from)) {
        return Ok(ScriptValue { kind: NUMBER, number, ..ABSENT });
    }
    if let Some(string) = value.as_string() {
        return Ok(of_bytes(TEXT, text.insert(string.clone().to_cstring()?).as_bytes()));
    }
    let array = value.as_object().and_then(|object| object.as_typed_array::<u8>());
    Ok(array.and_then(|array| array.as_raw()).map_or(ABSENT, |bytes| ScriptValue {
        kind: BYTES,
        bytes: bytes.as_ptr().cast(),
        size: bytes.len(),
        ..ABSENT
    }))
}

fn call_host<'js>(ctx: &Ctx<'js>, host: Host, function: u32, arguments: &[Value<'js>]) -> Result<Value<'js>> {
    let mut texts = [const { None }; ARGUMENTS_MAX];
    let mut values = [ABSENT; ARGUMENTS_MAX];
    for ((value, text), argument) in values.iter_mut().zip(&mut texts).zip(arguments) {
        *value = shown(argument, text)?;
    }
    let mut answer = ABSENT;
    // SAFETY: the host looks at the arguments while it runs, and its answer stays until it is called again.
    let (succeeded, bytes) = unsafe {
        let count = arguments.len().min(ARGUMENTS_MAX);
        let succeeded = (host.call)(host.at, function, values.as_ptr(), count, &mut answer) != 0;
        (succeeded, slice(answer.bytes, answer.size))
    };
    if !succeeded {
        let exception = Exception::from_message(ctx.clone(), &String::from_utf8_lossy(bytes))?;
        exception.as_object().set("name", "")?;
        return Err(exception.throw());
    }
    match answer.kind {
        NUMBER => Ok(Value::new_number(ctx.clone(), answer.number)),
        TEXT => Ok(rquickjs::String::from_str(ctx.clone(), &String::from_utf8_lossy(bytes))?.into_value()),
        BYTES => Ok(TypedArray::<u8>::new_copy(ctx.clone(), bytes)?.into_value()),
        _ => Ok(Value::new_undefined(ctx.clone())),
    }
}

fn function_of<'js>(ctx: &Ctx<'js>, host: Host, function: u32) -> Result<Function<'js>> {
    Function::new(ctx.clone(), move |ctx: Ctx<'js>, arguments: Rest<Value<'js>>| {
        call_host(&ctx, host, function, &arguments.0)
    })
}

impl Script {
    fn new(memory_max: usize, objects: &str, names: &str, host: Host) -> Result<Self> {
        let runtime = Runtime::new()?;
        runtime.set_memory_limit(memory_max);
        runtime.set_max_stack_size(STACK_MAX);
        let context = Context::full(&runtime)?;
        let events = context.with(|ctx| {
            let functions = Object::new(ctx.clone())?;
            for (function, name) in names.lines().enumerate() {
                functions.set(name, function_of(&ctx, host, function as u32)?)?;
            }
            let events: Object = ctx.eval::<Function, _>(objects)?.call((functions,))?;
            Ok::<_, rquickjs::Error>(Persistent::save(&ctx, events))
        })?;
        Ok(Script { events, context, answer: Vec::new() })
    }

    /// The value, or what was thrown.
    fn call(&mut self, event: &str) -> core::result::Result<ScriptValue, String> {
        let answer = &mut self.answer;
        let events = &self.events;
        self.context.with(|ctx| {
            let mut run = || {
                let function: Function = events.clone().restore(&ctx)?.get(event)?;
                let value: Value = function.call(())?;
                let mut text = None;
                let result = shown(&value, &mut text)?;
                let Some(text) = text else { return Ok(ScriptValue { bytes: null(), size: 0, ..result }) };
                *answer = text.as_bytes().to_vec();
                Ok(of_bytes(TEXT, answer))
            };
            run().map_err(|error: rquickjs::Error| match error {
                rquickjs::Error::Exception => text_of(&ctx, ctx.catch()),
                other => other.to_string(),
            })
        })
    }
}

/// "TypeError: not a function at step (<input>:1:53)": the place is that in the stranger's text.
fn text_of<'js>(ctx: &Ctx<'js>, thrown: Value<'js>) -> String {
    let text = |value: Result<Coerced<String>>| {
        ctx.catch(); // reading it may have run more of the script
        value.map(|text| text.0).unwrap_or_default()
    };
    if thrown.is_null() {
        return "null thrown, or out of memory".into(); // which may leave none for an error
    }
    let Some(exception) = thrown.as_exception() else { return text(thrown.get()) };
    let (name, message) = (text(exception.get("name")), text(exception.get("message")));
    let stack = text(exception.get("stack"));
    let place = stack.lines().map(str::trim).find(|line| line.contains("<input>")).unwrap_or_default();
    let separators =
        (if name.is_empty() || message.is_empty() { "" } else { ": " }, if place.is_empty() { "" } else { " " });
    format!("{name}{}{message}{}{place}", separators.0, separators.1)
}

/// Null when `objects`, the host's own text, fails.
///
/// # Safety
/// The texts are valid for their sizes; `host` outlives the script.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_script_new(
    memory_max: usize,
    objects: *const u8,
    objects_size: usize,
    names: *const u8,
    names_size: usize,
    host: *mut c_void,
    call: unsafe extern "C" fn(*mut c_void, u32, *const ScriptValue, usize, *mut ScriptValue) -> i32,
) -> *mut Script {
    let text = |at, size| String::from_utf8_lossy(slice(at, size));
    let (objects, names) = (text(objects, objects_size), text(names, names_size));
    let script = catch_unwind(|| Script::new(memory_max, &objects, &names, Host { at: host, call }).ok());
    script.ok().flatten().map_or(null_mut(), |script| Box::into_raw(Box::new(script)))
}

/// # Safety
/// `script` came from `bridge_script_new`; `event` is valid for `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_script_call(
    script: &mut Script,
    event: *const u8,
    size: usize,
    answer: &mut ScriptValue,
) -> i32 {
    let event = String::from_utf8_lossy(slice(event, size));
    let called = catch_unwind(AssertUnwindSafe(|| script.call(&event)));
    match called.unwrap_or_else(|_| Err("JavaScript engine error".into())) {
        Ok(value) => {
            *answer = value;
            1
        }
        Err(text) => {
            script.answer = text.into_bytes();
            *answer = of_bytes(TEXT, &script.answer);
            0
        }
    }
}

/// # Safety
/// `script` came from `bridge_script_new` and is not used again.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_script_free(script: *mut Script) {
    if !script.is_null() {
        drop(Box::from_raw(script))
    }
}
