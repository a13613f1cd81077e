//! Large texts in IndexedDB, by key.

use js_sys::Promise;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, IdbDatabase, IdbObjectStore, IdbRequest, IdbTransactionMode};

pub async fn put(key: &str, text: &Blob) -> Result<(), JsValue> {
    transact(|store| store.put_with_key(text, &key.into())).await.map(drop)
}

/// Fails if the key is missing.
pub async fn get(key: &str) -> Result<String, JsValue> {
    let blob: Blob = transact(|store| store.get(&key.into())).await?.dyn_into()?;
    JsFuture::from(blob.text()).await?.try_into()
}

pub async fn contains(key: &str) -> bool {
    transact(|store| store.count_with_key(&key.into())).await.is_ok_and(|count| count.is_truthy())
}

pub async fn delete(key: &str) -> Result<(), JsValue> {
    transact(|store| store.delete(&key.into())).await.map(drop)
}

/// Runs one request and waits for its transaction, because an exceeded quota fails only the commit.
async fn transact(
    request: impl FnOnce(&IdbObjectStore) -> Result<IdbRequest, JsValue>,
) -> Result<JsValue, JsValue> {
    let database = open().await?;
    let transaction =
        database.transaction_with_str_and_mode(STORE, IdbTransactionMode::Readwrite)?;
    let request = request(&transaction.object_store(STORE)?);
    // Takes effect when the transaction has ended.
    database.close();
    JsFuture::from(Promise::new(&mut |resolve, reject| {
        transaction.set_oncomplete(Some(&resolve));
        transaction.set_onabort(Some(&reject));
    }))
    .await?;
    request?.result()
}

async fn open() -> Result<IdbDatabase, JsValue> {
    let request = gloo::utils::window().indexed_db()?.ok_or(JsValue::NULL)?.open(DATABASE)?;
    let upgrading = request.clone();
    let create = Closure::<dyn Fn()>::new(move || {
        if let Ok(database) = upgrading.result() {
            let _ = database.unchecked_into::<IdbDatabase>().create_object_store(STORE);
        }
    });
    request.set_onupgradeneeded(Some(create.as_ref().unchecked_ref()));
    JsFuture::from(Promise::new(&mut |resolve, reject| {
        request.set_onsuccess(Some(&resolve));
        request.set_onerror(Some(&reject));
    }))
    .await?;
    request.result()?.dyn_into()
}

const DATABASE: &str = "orrery";
const STORE: &str = "volumes";
